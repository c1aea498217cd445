// SPDX-License-Identifier: GPL-3.0-or-later
// The base of the tests of a view. With ZAB_PICTURES=FOLDER, the first picture of each fault is written there.
#pragma once

#include "tests/ui/views/legibility.h"
#include "tests/ui/views/moments.h"
#include "ui/drawing/paint/picture.h"
#include "ui/drawing/paint/stage_painter.h"
#include "ui/views/motion/motion.h"
#include "ui/views/views.h"
#include "ui/words/text/language.h"

#include <QRegularExpression>
#include <QtTest>

namespace zab {

class ViewFixture : public QObject {
protected:
    /// The view area of a window of 1366x768.
    static constexpr QSize kUsualSize{1342, 520};
    /// The same at 2560x1440, and above a lesson's question at 390x780.
    static constexpr QSize kLargeSize{2536, 1130}, kPhoneSize{364, 343};

    static StageScene sceneOf(ViewKind kind, const tests::Moment& moment, QSize size = kUsualSize,
                              const Theme& theme = Theme::light(), double lostWidth = 0) {
        StageOptions options = moment.options;
        options.lostWidth = lostWidth;
        return buildView(kind, moment.cluster, moment.trace, options, theme, size);
    }
    /// The motion covers the events of `trace` from `first` on.
    static Motion motionBetween(const StageScene& before, const StageScene& after, const Trace& trace = Trace(),
                                EventId first = 0) {
        const auto view = std::make_shared<const ClusterView>();
        Trace earlier = trace;
        earlier.moveTo(first, {});
        return {{{view, earlier}, before}, {{view, trace}, after}, {}, {}};
    }
    static std::vector<const ShapeGroup*> thingsOf(const StageScene& scene, HitKind kind) {
        std::vector<const ShapeGroup*> things;
        for (const ShapeGroup& thing : scene.things)
            if (thing.target.kind == kind) things.push_back(&thing);
        return things;
    }
    /// Of the Tree view, without the values on the servers' cards.
    static std::vector<const ShapeGroup*> znodesOf(const StageScene& scene) {
        std::vector<const ShapeGroup*> znodes = thingsOf(scene, HitKind::Value);
        std::erase_if(znodes, [](const ShapeGroup* thing) { return !thing->key.startsWith("znode"); });
        return znodes;
    }

    /// nullptr if there is none.
    static const ShapeGroup* thingWithKey(const StageScene& scene, const QString& key) {
        return findBy(scene.things, key, &ShapeGroup::key);
    }
    /// What is written on it, with spaces between the labels.
    static QString textOf(const ShapeGroup& thing) {
        QStringList labels;
        for (const Shape& shape : thing.shapes)
            if (shape.kind == ShapeKind::Label) labels << shape.text;
        return labels.join(QLatin1Char(' '));
    }
    static QString textOf(const StageScene& scene) {
        QStringList all;
        for (const ShapeGroup& thing : scene.things) all << textOf(thing);
        return all.join(QLatin1Char(' ')).simplified();
    }
    /// For QVERIFY2.
    static QByteArray whereIs(const tests::Moment& moment) {
        return QStringLiteral("at %1; repeat with: %2 ./lab test %3")
            .arg(moment.name, moment.repeatBy, QFileInfo(QCoreApplication::arguments().front()).fileName())
            .toUtf8();
    }

    /// In every place where views are shown, in both languages and both themes.
    static void expectLegible(ViewKind kind, const tests::Moments& moments) {
        struct Place {
            const char* name;
            QSize size;
            int presentedHeight = 0;
            double lostWidth = 0;
        };
        constexpr std::array kPlaces{Place{"1366x768", kUsualSize},
                                     Place{"beside-the-drawer", {990, 520}, 0, 352},
                                     Place{"1024x768", {1000, 520}},
                                     Place{"1920x1080", {1896, 790}},
                                     Place{"presenting-1024x768", {1000, 590}, 768},
                                     Place{"presenting-1920x1080", {1896, 830}, 1080},
                                     Place{"compared", {660, 400}},
                                     Place{"split-in-four", {670, 270}},
                                     Place{"upright", {640, 700}},
                                     Place{"2560x1440", kLargeSize},
                                     Place{"390x780", kPhoneSize}};
        QMap<QString, QString> faults;  // the first of each kind
        Language language;
        for (const bool isChinese : {false, true}) {
            language.use(QLatin1String(isChinese ? "zh_CN" : "en"));
            for (const Place& place : kPlaces) {
                // No lesson uses the All view, which shrinks on a phone.
                if (place.size == kPhoneSize && kind == ViewKind::All) continue;
                const bool presents = place.presentedHeight > 0;
                const Theme theme =
                    (isChinese ? Theme::dark(presents) : Theme::light(presents)).onScreen(place.presentedHeight);
                for (const tests::Moment& moment : moments)
                    noteFaults(
                        faults, sceneOf(kind, moment, place.size, theme, place.lostWidth), theme, moment,
                        QString::fromLatin1(viewName(kind).data()) + '-' + place.name + (isChinese ? "-zh" : "-en"));
            }
        }
        language.use(QStringLiteral("en"));
        for (const QString& fault : faults.values().mid(0, 25)) qWarning("%s", qPrintable(fault));
        QCOMPARE(faults.size(), 0);
    }

private:
    static void noteFaults(QMap<QString, QString>& faults, const StageScene& scene, const Theme& theme,
                           const tests::Moment& moment, const QString& place) {
        static const QRegularExpression digits(QStringLiteral("[\\d.]+"));
        for (const QString& fault : tests::faultsOf(scene, theme)) {
            const QString kind = QString(fault).remove(digits);
            if (faults.contains(kind)) continue;
            faults[kind] = place + ": " + fault + ' ' + QString::fromUtf8(whereIs(moment));
            if (!qEnvironmentVariableIsSet("ZAB_PICTURES") || faults.size() > 25) continue;
            StagePainter painter;
            imageOf(pictureOf(scene, theme), 1, painter)
                .save(qEnvironmentVariable("ZAB_PICTURES") + '/' + place + '-' + moment.name + ".png");
        }
    }
};

}  // namespace zab
