// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/text/real_words.h"

#include <QCoreApplication>
#include <QDateTime>

namespace zab::real {

QString certaintyWord(Certainty certainty) {
    switch (certainty) {
        case Certainty::Logged: return QCoreApplication::translate("RealWords", "logged");
        case Certainty::Inferred: return QCoreApplication::translate("RealWords", "inferred");
        case Certainty::Unknown: break;
    }
    return QCoreApplication::translate("RealWords", "unknown");
}

QString citationOf(const SourceLine& line) {
    const QString file = QString::fromStdString(line.file);
    return line.number > 0 ? file + ':' + QString::number(line.number) : file;
}

QString clockText(WallTime time) {
    return QDateTime::fromMSecsSinceEpoch(time).toUTC().time().toString(Qt::ISODateWithMs);
}

QString dateText(WallTime time) { return QDateTime::fromMSecsSinceEpoch(time).toUTC().date().toString(Qt::ISODate); }

QString hexText(std::int64_t value) { return "0x" + QString::number(static_cast<quint64>(value), 16); }

QString serverText(MyId server) { return 'S' + QString::number(server); }

}  // namespace zab::real
