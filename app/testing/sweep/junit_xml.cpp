// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/testing/sweep/junit_xml.h"

#include "engine/script/language/fault_lines.h"

#include <QCoreApplication>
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

QString junitNameOf(const RequestFault& fault) { return QString::fromStdString(script::faultText(fault)); }

void startJunitCase(QXmlStreamWriter& xml, const QString& name, double seconds) {
    xml.writeStartElement("testcase");
    xml.writeAttribute("classname", "zab test");
    xml.writeAttribute("name", withoutControls(name));
    xml.writeAttribute("time", QString::number(seconds, 'f', 3));
}

void writeCaseWithoutRun(QXmlStreamWriter& xml, const QString& name, const QString& outcome, const QString& message) {
    startJunitCase(xml, name, 0);
    xml.writeEmptyElement(outcome);
    xml.writeAttribute("message", withoutControls(message));
    xml.writeEndElement();
}

void writeUntriedCases(QXmlStreamWriter& xml, const SweepResult& result) {
    const QString why = QCoreApplication::translate("Sweep", "The test ended before this fault was tried.");
    for (const RequestFault& fault : result.firstSkipped) writeCaseWithoutRun(xml, junitNameOf(fault), "skipped", why);
    if (const std::int64_t more = result.skipped - std::ssize(result.firstSkipped); more > 0)
        writeCaseWithoutRun(xml, QStringLiteral("other faults: %1").arg(more), "skipped", why);
}

void writeJunitCase(QXmlStreamWriter& xml, const SweepCase& one, const SweepResult& result) {
    startJunitCase(xml, one.fault ? junitNameOf(*one.fault) : QStringLiteral("no fault"), one.seconds);
    if (one.verdict == SweepCase::Status::NotPlaced) xml.writeEmptyElement("skipped");
    if (one.warning >= 0) xml.writeTextElement("system-out", withoutControls(one.sentence));
    if (one.failure >= 0) {
        const SweepFailure& failure = result.failures.at(static_cast<std::size_t>(one.failure));
        xml.writeStartElement("failure");
        xml.writeAttribute("message", withoutControls(one.sentence));
        xml.writeAttribute("type", one.verdict == SweepCase::Status::Hung ? "hang" : "failure");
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
    const auto notPlaced = std::ranges::count(cases, SweepCase::Status::NotPlaced, &SweepCase::verdict);
    const int errors = result.problem.isEmpty() ? 0 : 1;
    QByteArray bytes;
    QXmlStreamWriter xml(&bytes);
    xml.setAutoFormatting(true);
    xml.writeStartDocument();
    xml.writeStartElement("testsuite");
    xml.writeAttribute("name", withoutControls(suiteName));
    xml.writeAttribute("tests", QString::number(std::ssize(cases) + result.skipped + errors));
    xml.writeAttribute("failures", QString::number(std::ranges::count_if(
                                       cases, [](const SweepCase& one) { return one.failure >= 0; })));
    xml.writeAttribute("errors", QString::number(errors));
    xml.writeAttribute("skipped", QString::number(notPlaced + result.skipped));
    xml.writeAttribute("time", QString::number(seconds, 'f', 3));
    for (const SweepCase& one : cases) writeJunitCase(xml, one, result);
    writeUntriedCases(xml, result);
    if (errors > 0) writeCaseWithoutRun(xml, "whole test", "error", result.problem);
    xml.writeEndDocument();
    return bytes;
}

}  // namespace zab
