// SPDX-License-Identifier: GPL-3.0-or-later
// LabHost handles the requests for documents, share codes, bookmarks, and the journal.
#include "engine/core/base/phrases.h"
#include "engine/runs/document/sandbox.h"
#include "engine/runtime/host/lab_host.h"

namespace zab {

void LabHost::carryOutRequest(const OpenDocument& r) {
    m_loads = true;
    if (!m_isResumed) {
        m_branches.load(r.document);
        m_playback.setAlignment(Alignment::Time);
        begin(r.run);
        lab().dropTransport();  // Nobody watches a run while it loads, and direct delivery is faster.
    }
    const auto givesUp = [this] { return lab().isFull() || interrupted(); };
    m_branches.playToEnds(r.document, givesUp);
    if (m_isSuspended) return;
    m_endOfTurn = QDeadlineTimer::Forever;  // The remaining work only revisits steps that were already played.
    m_branches.playSaved(r.document, givesUp);
    attach();
}

void LabHost::carryOutRequest(const OpenMoment& r) {
    const ToldRun& first = r.moment.runs.at(0);
    m_loads = true;
    if (!m_isResumed) {
        const bool isSandbox = isOfSandbox(r.moment);
        if (isSandbox && (r.alone || m_branches.empty())) m_branches.load(documentOf(emptyRun(), {}));
        else if (r.alone) m_branches.load(documentOf(*first.file, first.text));
        else if (!isSandbox && (m_branches.empty() || !isSameScript(*m_branches.infos().front().script, *first.file)))
            m_branches.open(*first.file, first.text);
        m_playback.setAlignment(Alignment::Time);
        begin(r.run);
        lab().dropTransport();
        m_replay = {};
    }
    const auto givesUp = [this] {
        m_whole = true;  // The replay switches between runs, so the next batch must carry all events.
        return lab().isFull() || interrupted();
    };
    m_branches.continueReplay(r.moment, m_replay, givesUp);
    if (m_isSuspended) return;
    m_endOfTurn = QDeadlineTimer::Forever;
    const bool isSame = m_branches.finishReplay(r.moment, m_replay, givesUp);
    begin(r.run);
    if (!isSame) notice(Notice::Kind::OtherWay, say::momentDiffers);
}

void LabHost::carryOutRequest(const SetBookmark& r) { m_branches.setBookmark(r.bookmark); }

void LabHost::carryOutRequest(const MarkHere&) { m_branches.markHere(); }

void LabHost::carryOutRequest(const DropBookmark& r) { m_branches.dropBookmark(r.step); }

void LabHost::carryOutRequest(const SetVotes& r) { m_branches.setVotes(r.id, r.step, r.counts); }

void LabHost::carryOutRequest(const FetchDocument& r) {
    if (r.saves) m_branches.noteSaved();
    m_answers.emplace_back([take = r.take, document = m_branches.document()] { take(document); });
}

void LabHost::carryOutRequest(const FetchScript& r) {
    const std::string name = progressOf(m_branches.shownId()).branch.name;
    m_answers.emplace_back([take = r.take, text = player().document(name)] { take(text); });
}

void LabHost::carryOutRequest(const FetchMoment& r) {
    m_answers.emplace_back([take = r.take, moment = m_branches.moment(r.shipped, r.until)] { take(moment); });
}

void LabHost::carryOutRequest(const KeepJournal& r) { m_journal.writeTo(r.write); }

}  // namespace zab
