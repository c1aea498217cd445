// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sweep/junit_xml.h"

#include "engine/script/fault_lines.h"

#include <QRegularExpression>
#include <QXmlStreamWriter>

#include <algorithm>

namespace zab {
namespace {

/// XML has no way to write most control characters, not even escaped.
QString withoutControls(QString text) {
    static const QRegularExpression control(QStringLiteral(R"([\x00-\x08\x0b\x0c\x0e-\x1f\x{fffe}\x{ffff}])"));
    return text.replace(control, QStringLiteral("?"));
}

void writeJunitCase(QXmlStreamWriter& xml, const SweepCase& one, const SweepResult& result) {
    xml.writeStartElement("testcase");
    xml.writeAttribute("classname", "zab test");
    xml.writeAttribute("name", one.fault ? withoutControls(QString::fromStdString(script::faultText(*one.fault)))
                                         : QStringLiteral("no fault"));
    xml.writeAttribute("time", QString::number(one.seconds, 'f', 3));
    if (one.verdict == SweepCase::Verdict::NotPlaced) xml.writeEmptyElement("skipped");
    if (one.failure >= 0) {
        const SweepFailure& failure = result.failures.at(static_cast<std::size_t>(one.failure));
        xml.writeStartElement("failure");
        xml.writeAttribute("message", withoutControls(one.sentence));
        xml.writeAttribute("type", one.verdict == SweepCase::Verdict::Hung ? "hang" : "failure");
        if (one.sentence == failure.sentence)  // the record and the output are those of the first run of a cause
            xml.writeCharacters(withoutControls(failure.record + "\n\n" + failure.output));
        xml.writeEndElement();
    }
    xml.writeEndElement();
}

}  // namespace

QByteArray junitXml(const SweepResult& result, const QString& suiteName) {
    const auto& cases = result.cases;
    double seconds = 0;
    for (const SweepCase& one : cases) seconds += one.seconds;
    QByteArray bytes;
    QXmlStreamWriter xml(&bytes);
    xml.setAutoFormatting(true);
    xml.writeStartDocument();
    xml.writeStartElement("testsuite");
    xml.writeAttribute("name", withoutControls(suiteName));
    xml.writeAttribute("tests", QString::number(cases.size()));
    xml.writeAttribute("failures", QString::number(std::ranges::count_if(
                                       cases, [](const SweepCase& one) { return one.failure >= 0; })));
    xml.writeAttribute("errors", "0");
    xml.writeAttribute("skipped",
                       QString::number(std::ranges::count(cases, SweepCase::Verdict::NotPlaced, &SweepCase::verdict)));
    xml.writeAttribute("time", QString::number(seconds, 'f', 3));
    for (const SweepCase& one : cases) writeJunitCase(xml, one, result);
    xml.writeEndDocument();
    return bytes;
}

}  // namespace zab
