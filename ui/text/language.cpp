// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/text/language.h"

#include <QCoreApplication>
#include <QLibraryInfo>
#include <QLocale>

namespace zab {

QString Language::ofSystem() { return QLocale::system().language() == QLocale::Chinese ? QStringLiteral("zh_CN") : QStringLiteral("en"); }

bool Language::exists(const QString& language) { return language == QLatin1String("en") || language == QLatin1String("zh_CN"); }

void Language::use(const QString& language) {
    QLocale::setDefault(language == ofSystem() ? QLocale::system() : QLocale(language));   // dates and sizes in a file dialog
    QCoreApplication::removeTranslator(&m_own);
    QCoreApplication::removeTranslator(&m_qt);
    if (m_qt.load(QLocale(language), QStringLiteral("qtbase"), QStringLiteral("_"), QLibraryInfo::path(QLibraryInfo::TranslationsPath)))
        QCoreApplication::installTranslator(&m_qt);
    if (m_own.load(QStringLiteral(":/i18n/zablab_") + language)) QCoreApplication::installTranslator(&m_own);
}

}  // namespace zab
