// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/text/property_words.h"

#include <QCoreApplication>

namespace zab {
namespace {

struct PropertyText {
    Q_DECLARE_TR_FUNCTIONS(PropertyText)
};

QString text(std::string_view s) { return QString::fromUtf8(s.data(), static_cast<qsizetype>(s.size())); }

}  // namespace

QString propertyGroupWord(PropertyGroup group) {
    switch (group) {
        case PropertyGroup::Ensemble: return PropertyText::tr("ensemble");
        case PropertyGroup::Clients: return PropertyText::tr("clients");
        case PropertyGroup::Recipes: return PropertyText::tr("recipes");
        case PropertyGroup::Liveness: return PropertyText::tr("liveness");
    }
    return {};
}

QString propertyName(Property p) { return text(propertyInfo(p).id); }
QString propertySentence(Property p) { return QCoreApplication::translate("Property", propertyInfo(p).sentence); }

QString propertySource(Property p) {
    switch (propertyGroup(p)) {
        case PropertyGroup::Clients: return PropertyText::tr("ZooKeeper's guarantees to clients");
        case PropertyGroup::Recipes: return PropertyText::tr("the ZooKeeper recipes");
        case PropertyGroup::Liveness: return PropertyText::tr("ZabLab's own requirements for recovery within a bounded time");
        case PropertyGroup::Ensemble: break;
    }
    switch (p) {
        case Property::Leadership1:
        case Property::Leadership2:
        case Property::PrefixConsistency: return PropertyText::tr("the Zab.tla specification");
        case Property::ProcessConsistency:
        case Property::MonotonicRead:
        case Property::LeaderLogCompleteness:
        case Property::CommittedLogDurability: return PropertyText::tr("the mixed-grained specifications (mixed_v1.tla)");
        case Property::SameHistorySameTree: return PropertyText::tr("ZooKeeper's own claims");
        default: return PropertyText::tr("the Zab paper (DSN'11) and the Zab.tla specification");
    }
}

VariantName variantByName(const std::string& name) { return {sealByName(name), defectByName(name)}; }
QString sealSentence(Seal seal) { return QCoreApplication::translate("Seal", sealInfo(seal).sentence); }
QString sealLine(Seal seal) { return PropertyText::tr("disabled: %1 (%2)").arg(sealSentence(seal), text(sealInfo(seal).id)); }
QString sealBroken(Seal seal) { return QCoreApplication::translate("Seal", sealInfo(seal).broken); }
QString defectTitle(Defect defect) { return QCoreApplication::translate("Defect", std::string(defectInfo(defect).title).c_str()); }
QString defectExhibits(Defect defect) { return QString::fromStdString(toString(defect)).toLower() + QLatin1Char('-'); }
QString releaseText(const Release& release) { return QString::fromStdString(toString(release)); }

}  // namespace zab
