// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/bridge/lab_client.h"


#include <utility>

#include <QCoreApplication>

namespace zab {

LabClient::LabClient(EngineThread& engine, QObject* parent) : QObject(parent), m_engine(engine) {}

void LabClient::ask(EngineRequest request) {
    post(std::move(request));
    emit asked();
}

void LabClient::openObserved(OpenObserved request) {
    m_engine.cancel();
    m_script = {};
    request.run = ++m_run;
    ask(std::move(request));
    emit runOpened(m_run);
}

void LabClient::reopenObserved(UpdateObserved request) {
    request.run = ++m_run;
    ask(std::move(request));
    emit runOpened(m_run);
}

void LabClient::cancel() {
    m_engine.cancel();
    emit asked();
}

void LabClient::post(EngineRequest request) {
    if (auto* command = std::get_if<Execute>(&request)) command->action = currentAction();
    if (auto* statement = std::get_if<RunStatement>(&request)) statement->action = currentAction();
    m_engine.post(std::move(request));
}

std::uint64_t LabClient::currentAction() {
    if (m_action == 0) resumeAction(++m_actionsBegun);
    return m_action;
}

void LabClient::resumeAction(std::uint64_t action) {
    m_action = action;
    QCoreApplication::instance()->installEventFilter(this);
    QMetaObject::invokeMethod(this, &LabClient::endAction, Qt::QueuedConnection);
}

void LabClient::endAction() {
    m_action = 0;
    QCoreApplication::instance()->removeEventFilter(this);
}

// A busy window gets several clicks in one turn of its event loop.
bool LabClient::eventFilter(QObject*, QEvent* event) {
    const QEvent::Type type = event->type();
    if (type == QEvent::MouseButtonPress || type == QEvent::KeyPress || type == QEvent::Shortcut) endAction();
    return false;
}

void LabClient::undo() {
    ask(UndoAction{++m_run});
    emit runOpened(m_run);
}

void LabClient::redo() {
    ask(UndoAction{++m_run, true});
    emit runOpened(m_run);
}

void LabClient::setScript(Script script) {
    m_script = std::move(script);
    emit scriptChanged();
}

void LabClient::openDocument(Document document) {
    setScript(*document.futures.at(static_cast<std::size_t>(document.shown)).info.script);
    ask(OpenDocument{++m_run, std::move(document)});
    emit runOpened(m_run);
}

void LabClient::openMoment(SharedMoment moment, bool alone) {
    setScript(moment.runs.at(moment.shown).script());
    ask(OpenMoment{++m_run, std::move(moment), alone});
    emit runOpened(m_run);
}

void LabClient::openScript(Script script, std::string text) {
    setScript(std::move(script));
    ++m_run;
    ask(OpenScript{m_run, m_script, std::move(text)});
    emit runOpened(m_run);
}

void LabClient::openBeside(Script script, bool replaces) {
    setScript(std::move(script));
    ask(OpenBeside{++m_run, m_script, replaces});
    emit runOpened(m_run);
}

void LabClient::showBranch(const BranchInfo& branch, bool dropShown) {
    setScript(*branch.script);
    ask(ShowBranch{++m_run, branch.id, dropShown});
    emit runOpened(m_run);
}

void LabClient::swapShown(const BranchInfo& beside) {
    setScript(*beside.script);
    ask(SwapShown{++m_run});
    emit runOpened(m_run);
}

void LabClient::startOver() {
    ++m_run;
    ask(StartOver{m_run});
    emit runOpened(m_run);
    emit startedOver();
}

void LabClient::execute(const Command& command) { ask(Execute{command}); }
void LabClient::runStatement(const Statement& statement, std::optional<Pacing> pace) { ask(RunStatement{statement, pace}); }
void LabClient::runAtOnce(const Statement& statement) { ask(RunStatement{statement, {}, true}); }
void LabClient::stepForward(StepSize size) { ask(StepForwardBy{size}); }
void LabClient::stepBack(StepSize size) { ask(StepBackBy{size}); }
void LabClient::playScript() { ask(PlayScript{}); }
void LabClient::nextBeat(bool asStep) { ask(NextBeat{asStep}); }
void LabClient::seek(std::int64_t step) { ask(SeekTo{step}); }
void LabClient::seekToEvent(EventId event) { ask(SeekToEvent{event}); }
void LabClient::toViolation(std::optional<Property> wanted) {
    emit violationSought(wanted);
    ask(ToViolation{wanted});
}

void LabClient::play() { ask(Play{}); }
void LabClient::pause() { ask(Pause{}); }
void LabClient::setPacing(const Pacing& pacing, bool readingPauses) { ask(SetPacing{pacing, readingPauses}); }

}  // namespace zab
