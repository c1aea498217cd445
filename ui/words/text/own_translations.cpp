// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/text/own_translations.h"

#include "engine/script/language/script.h"

#include <QCoreApplication>
#include <QEvent>
#include <QHash>
#include <QLocale>
#include <QMutex>
#include <QPointer>
#include <QTranslator>

#include <atomic>

namespace zab {
namespace {

using OwnTexts = QHash<QByteArray, QString>;

class OwnTranslator : public QTranslator {
public:
    explicit OwnTranslator(QCoreApplication* app) : QTranslator(app) {
        app->installEventFilter(this);
        goFirst();
    }

    void take(const OwnTexts& texts, bool replaces) {
        const QMutexLocker lock(&m_mutex);
        if (replaces) m_texts.clear();
        m_texts.insert(texts);
    }
    bool isEmpty() const override { return false; }
    QString translate(const char* context, const char* text, const char*, int) const override {
        if (!m_isChinese || qstrcmp(context, "Lesson") != 0) return {};
        const QMutexLocker lock(&m_mutex);
        return m_texts.value(text);
    }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override {
        if (event->type() == QEvent::LanguageChange && watched == parent() && !m_isMoving) goFirst();
        return false;
    }

private:
    /// Qt asks the translator first that was installed last, and Language installs its own again at every change. It
    /// has set the locale by then, which another thread must not read.
    void goFirst() {
        m_isChinese = QLocale().language() == QLocale::Chinese;
        m_isMoving = true;
        QCoreApplication::removeTranslator(this);
        QCoreApplication::installTranslator(this);
        m_isMoving = false;
    }

    mutable QMutex m_mutex;
    OwnTexts m_texts;
    std::atomic<bool> m_isChinese = false;
    bool m_isMoving = false;
};

void gatherOwnTexts(const Script& script, OwnTexts& texts) {
    for (const Statement& statement : script.statements)
        if (const auto* line = cueOf<Translation>(statement); line && !line->chinese.empty())
            texts.insert(QByteArray::fromStdString(line->english), QString::fromStdString(line->chinese));
}

/// There is no translator before the first file that needs one.
void takeOwnTexts(const Script& script, bool replaces) {
    static QPointer<OwnTranslator> translator;
    OwnTexts texts;
    gatherOwnTexts(script, texts);
    for (const Script& branch : script.others) gatherOwnTexts(branch, texts);
    if (!translator && !texts.isEmpty()) translator = new OwnTranslator(QCoreApplication::instance());
    if (translator) translator->take(texts, replaces);
}

}  // namespace

void useOwnTranslations(const Script& script) { takeOwnTexts(script, true); }

void addOwnTranslations(const Script& script) { takeOwnTexts(script, false); }

}  // namespace zab
