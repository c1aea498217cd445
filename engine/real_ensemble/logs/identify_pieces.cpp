// SPDX-License-Identifier: GPL-3.0-or-later
// Works out which server wrote a piece if none of its lines names the server.
#include "engine/real_ensemble/logs/log_piece.h"
#include "engine/real_ensemble/logs/text/text_scan.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>

namespace zab::real {

namespace {

/// Returns the name that a log's rotated files share, without ".gz", ".1" or ".2026-12-18". If the piece has an origin,
/// the origin is used instead of the file name.
std::string familyOf(const LogPiece& piece) {
    std::string_view name = piece.origin.empty() ? piece.file : piece.origin;
    for (const std::string_view ending : {".log", ".out", ".txt", ".json"}) {
        const std::size_t at = name.rfind(ending);
        if (at == scan::kNowhere || name.find_first_of("/\\", at) != scan::kNowhere) continue;
        name = name.substr(0, at);
        for (std::size_t i = name.find_last_of("/\\") + 1; i < name.size(); ++i)
            if (scan::hasShape(name.substr(i), "0000-00-00")) name = name.substr(0, i > 0 ? i - 1 : 0);
        break;
    }
    return std::string(name);
}

bool overlapInTime(const LogPiece& a, const LogPiece& b) {
    return std::min(a.lastStamp, b.lastStamp) - std::max(a.firstStamp, b.firstStamp) > 1000;
}

/// "zk2/zookeeper" is {"zk#/zookeeper", 2}.
struct NumberedName {
    std::string shape;
    std::int64_t number = 0;
    bool countsFromZero = false;  ///< a pod of a StatefulSet
};

/// A number in a file or folder name counts only after a word for a server, so "outage2" does not count.
std::optional<NumberedName> numberedNameOf(const LogPiece& piece) {
    std::string name = lowered(familyOf(piece));
    int folders = 0;
    for (std::size_t at = name.size(); at-- > 0 && folders < 3;) {
        if (name[at] == '/' || name[at] == '\\') ++folders;
        if (!isDigit(name[at]) || at == 0 || isDigit(name[at - 1])) continue;
        std::string_view before = std::string_view(name).substr(0, at), after = std::string_view(name).substr(at);
        const bool hasDash = before.ends_with('-');
        if (hasDash || before.ends_with('_') || before.ends_with('.')) before.remove_suffix(1);
        const auto endsWith = [&](std::string_view word) { return before.ends_with(word); };
        if (std::ranges::none_of(std::array{"zk", "zoo", "keeper", "server", "node", "myid"}, endsWith)) continue;
        std::int64_t number = 0;
        if (!scan::takeNumber(after, number) || number > 255) continue;
        return NumberedName{name.substr(0, at) + "#" + std::string(after), number,
                            number == 0 || (hasDash && name.starts_with("pod/"))};
    }
    return std::nullopt;
}

void inferId(LogPiece& piece, MyId id) {
    piece.id = id;
    piece.identity = {Certainty::Inferred, {piece.firstLine}};
}

/// A piece that follows another in its file, later in time, is the same server's.
void identifyByNeighbor(LogPieces& pieces) {
    std::map<std::size_t, const LogPiece*> before;
    for (LogPiece& piece : pieces) {
        const LogPiece*& last = before[piece.source];
        if (piece.id == kNoServer && last != nullptr && last->id != kNoServer && piece.firstStamp >= last->lastStamp)
            inferId(piece, last->id);
        last = &piece;
    }
}

/// A piece inherits the id of its family (see familyOf()) if all identified pieces there agree. Blocks of one file that
/// a divider separates may be from different servers.
void identifyByFamily(LogPieces& pieces) {
    std::map<std::string, std::vector<const LogPiece*>> known;
    for (const LogPiece& piece : pieces)
        if (piece.id != kNoServer) known[familyOf(piece)].push_back(&piece);
    for (LogPiece& piece : pieces) {
        if (piece.id != kNoServer) continue;
        const std::vector<const LogPiece*>& family = known[familyOf(piece)];
        const auto agrees = [&](const LogPiece* other) {
            if (other->id != family.front()->id) return false;
            if (!piece.origin.empty()) return true;
            return (other->file != piece.file || other->source == piece.source) && !overlapInTime(*other, piece);
        };
        if (!family.empty() && std::ranges::all_of(family, agrees)) inferId(piece, family.front()->id);
    }
}

/// Names of the same shape whose ids are known tell whether the numbers count from 0.
void identifyByName(LogPieces& pieces) {
    std::map<std::string, std::set<std::int64_t>> offsets;
    std::set<std::string> fromZero, countsBeyondOne;
    std::map<MyId, std::vector<const LogPiece*>> known;
    for (const LogPiece& piece : pieces) {
        if (piece.id != kNoServer) known[piece.id].push_back(&piece);
        const std::optional<NumberedName> name = numberedNameOf(piece);
        if (name && piece.id != kNoServer) offsets[name->shape].insert(piece.id - name->number);
        if (name && name->number != 1) countsBeyondOne.insert(name->shape);
        if (name && name->countsFromZero) fromZero.insert(name->shape);
    }
    for (LogPiece& piece : pieces) {
        const std::optional<NumberedName> name = piece.id == kNoServer ? numberedNameOf(piece) : std::nullopt;
        if (!name || piece.isStandalone) continue;
        // Docker Compose ends the name of every service's first container with 1.
        if (!piece.origin.empty() && !name->countsFromZero && !countsBeyondOne.contains(name->shape)) continue;
        const std::set<std::int64_t>& seen = offsets[name->shape];
        const std::int64_t offset = !seen.empty() ? *seen.begin() : fromZero.contains(name->shape) ? 1 : 0;
        if (seen.size() > 1 || offset < 0 || offset > 1000) continue;
        const MyId id = name->number + offset;
        const auto isAboutIt = [&](const LogFact& f) { return f.kind == FactKind::CannotReach && f.peer == id; };
        const auto collides = [&](const LogPiece* other) { return overlapInTime(*other, piece); };
        if (std::ranges::none_of(piece.facts, isAboutIt) && std::ranges::none_of(known[id], collides))
            inferId(piece, id);
    }
}

void giveStandIns(LogPieces& pieces) {
    std::set<MyId> taken;
    std::map<std::string, std::set<std::size_t>> sourcesOfFile;
    for (const LogPiece& piece : pieces) {
        if (piece.origin.empty()) sourcesOfFile[piece.file].insert(piece.source);
        taken.insert(piece.id);
        for (const LogFact& fact : piece.facts) {
            taken.insert({fact.peer, fact.candidate});
            taken.insert(fact.servers.begin(), fact.servers.end());
        }
    }
    std::map<std::pair<std::string, std::size_t>, MyId> standIns;
    MyId next = 1;
    for (LogPiece& piece : pieces) {
        if (piece.id != kNoServer) continue;
        const bool isBlock = piece.origin.empty() && sourcesOfFile[piece.file].size() > 1;
        while (taken.contains(next)) ++next;
        piece.id = standIns.try_emplace({familyOf(piece), isBlock ? piece.source : 0}, next).first->second;
        piece.identity = {Certainty::Unknown, {piece.firstLine}};
        taken.insert(piece.id);
    }
}

/// Hosts or containers that log the same id at the same time are two servers. Merged, they would seem to crash.
void separateTwins(LogPieces& pieces) {
    std::map<MyId, std::map<std::string, const LogPiece*>> longest;  // by id and origin
    for (const LogPiece& piece : pieces) {
        if (piece.origin.empty() || piece.identity.certainty != Certainty::Logged) continue;
        const LogPiece*& best = longest[piece.id][piece.origin];
        if (best == nullptr || piece.records > best->records) best = &piece;
    }
    std::map<std::string, LogPiece::Twin> twins;  // by origin
    for (const auto& [id, byOrigin] : longest) {
        const LogPiece& first = *byOrigin.begin()->second;
        for (const auto& [origin, other] : byOrigin) {
            const bool overlap = other->firstStamp <= first.lastStamp && first.firstStamp <= other->lastStamp;
            if (overlap && !sharesAStamp(first, *other))
                twins[origin] = {id,
                                 {Certainty::Logged, {first.identity.lines.front(), other->identity.lines.front()}}};
        }
    }
    for (LogPiece& piece : pieces) {
        const auto twin = twins.find(piece.origin);
        if (twin == twins.end() || twin->second.id != piece.id) continue;
        piece.twinOf = twin->second;
        piece.id = kNoServer;
    }
}

}  // namespace

void identifyLogPieces(LogPieces& pieces) {
    identifyByNeighbor(pieces);
    identifyByFamily(pieces);
    identifyByName(pieces);
    separateTwins(pieces);
    giveStandIns(pieces);
}

}  // namespace zab::real
