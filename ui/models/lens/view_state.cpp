// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/lens/view_state.h"

#include <QByteArrayList>

#include <algorithm>
#include <utility>

namespace zab {
namespace {

struct SelectionWord {
    Selection::Kind kind;
    const char* word;
};

constexpr SelectionWord kSelectionWords[] = {
    {Selection::Kind::Server, "server"},     {Selection::Kind::Client, "client"},
    {Selection::Kind::Link, "link"},         {Selection::Kind::Packet, "packet"},
    {Selection::Kind::Proposal, "proposal"}, {Selection::Kind::Event, "event"},
    {Selection::Kind::Znode, "znode"},       {Selection::Kind::RecipePart, "recipe"},
    {Selection::Kind::Property, "property"}, {Selection::Kind::Variant, "variant"},
};

Selection::Kind selectionKindNamed(const QByteArray& word) {
    for (const SelectionWord& row : kSelectionWords)
        if (word == row.word) return row.kind;
    return Selection::Kind::None;
}

QByteArray asOneWord(const std::string& text) { return QByteArray::fromStdString(text).toPercentEncoding("/"); }

class ViewReader {
public:
    ViewReader(const std::string& words, int servers)
        : m_words(QByteArray::fromStdString(words).split(' ')), m_servers(servers) {}

    ViewState read() {
        ViewState view;
        while (!m_words.isEmpty())
            if (const QByteArray word = take(); !readSelection(word, view.selection)) readOther(word, view);
        const Selection& s = view.selection;
        const bool needsServer =
            s.kind == Selection::Kind::Server || s.kind == Selection::Kind::Link || s.kind == Selection::Kind::Proposal;
        if ((needsServer && !s.server) || (s.kind == Selection::Kind::Link && !s.other)) view.selection = {};
        view.moved.erase(0);
        view.cleared.erase(ServerId());
        std::erase(view.opened, ClientId());
        if (!view.treeServer) view.treeServer = ServerId{1};
        // Earlier releases had one picture, which is the Overview now, and three panels that are views now.
        if (view.panel == "tree" || view.panel == "recipe" || view.panel == "cap")
            view.view = std::exchange(view.panel, {});
        if (view.view == "recipe") view.view = "locks";
        if (view.view.empty() && !m_isAuto) view.view = "overview";
        return view;
    }

private:
    QByteArray take() { return m_words.isEmpty() ? QByteArray() : m_words.takeFirst(); }
    std::string text() { return QByteArray::fromPercentEncoding(take()).toStdString(); }
    std::int64_t number() { return std::clamp<std::int64_t>(take().toLongLong(), -(INT64_MAX / 4), INT64_MAX / 4); }
    /// "S3", "C1"; 0 for what is none.
    int id(int most) {
        const int value = take().mid(1).toInt();
        return value > 0 && value <= most ? value : 0;
    }
    ServerId server() { return ServerId{id(m_servers)}; }
    ClientId client() { return ClientId{id(kMostClients)}; }
    double fraction() { return std::clamp(static_cast<double>(number()) / 1000, 0.0, 1.0); }

    RunPlace place() {
        const std::int64_t step = std::max<std::int64_t>(number(), 0);
        return {step, SimTime{std::max<std::int64_t>(number(), 0)}};
    }
    std::string line() { return QString::fromStdString(text()).simplified().toStdString(); }

    ViewState::Asked asked() {
        ViewState::Asked asked{.text = line(), .details = {}, .start = place(), .cursor = place()};
        const auto options = static_cast<std::size_t>(number()), right = static_cast<std::size_t>(number());
        if (options < StopDetails::kLeastOptions || options > StopDetails::kMostOptions || right >= options)
            return asked;
        asked.details.right = right;
        while (asked.details.options.size() < options) asked.details.options.push_back(line());
        return asked;
    }

    bool readSelection(const QByteArray& word, Selection& s) {
        if (word == "select") s.kind = selectionKindNamed(take());
        else if (word == "server") s.server = server();
        else if (word == "other") s.other = server();
        else if (word == "client") s.client = client();
        else if (word == "packet") s.packet = static_cast<std::uint64_t>(number());
        else if (word == "zxid") s.zxid = Zxid{take().toLongLong()};
        else if (word == "event") s.event = std::max(number(), kNoEvent);
        else if (word == "path") s.path = text();
        else return false;
        return true;
    }

    void readOther(const QByteArray& word, ViewState& view) {
        if (word == "tree") view.treeServer = server();
        if (word == "cleared") view.cleared.insert(server());
        if (word == "pings") view.pings = true;
        if (word == "open") view.opened.push_back(client());
        if (word == "follows") view.followed = text();
        if (word == "shows") view.view = text();
        if (word == "auto") m_isAuto = true;
        if (word == "details") view.details = true;
        if (word == "everything") view.showsEverything = true;
        if (word == "entry") view.entry = text();
        if (word == "asks") view.asked = asked();
        if (word == "courses") view.courses = text();
        if (word == "votes") view.votes = text();
        if (word == "panel") view.panel = text();
        if (word == "axis")
            view.axis = ViewState::Axis{static_cast<int>(std::clamp<std::int64_t>(number(), 0, 2)), number(), number()};
        if (word != "moved") return;
        const int who = server().value;
        view.moved[who] = QPointF{fraction(), fraction()};
    }

    QByteArrayList m_words;
    int m_servers;
    bool m_isAuto = false;
};

}  // namespace

std::string formatView(const ViewState& view) {
    QByteArrayList words;
    const auto add = [&](const char* word, const QByteArray& value) { words << word << value; };
    const auto number = [](auto value) { return QByteArray::number(static_cast<qlonglong>(value)); };
    const Selection& s = view.selection;
    for (const SelectionWord& row : kSelectionWords)
        if (row.kind == s.kind) add("select", row.word);
    if (s.server) add("server", 'S' + number(s.server.value));
    if (s.other) add("other", 'S' + number(s.other.value));
    if (s.client) add("client", 'C' + number(s.client.value));
    if (s.packet != 0) add("packet", number(s.packet));
    if (s.zxid.value != 0) add("zxid", number(s.zxid.value));
    if (s.event != kNoEvent) add("event", number(s.event));
    if (!s.path.empty()) add("path", asOneWord(s.path));
    add("tree", 'S' + number(view.treeServer.value));
    if (view.pings) words << "pings";
    for (const ClientId client : view.opened) add("open", 'C' + number(client.value));
    for (const auto& [server, at] : view.moved)
        words << "moved" << 'S' + number(server) << number(qRound(at.x() * 1000)) << number(qRound(at.y() * 1000));
    for (const ServerId server : view.cleared) add("cleared", 'S' + number(server.value));
    if (!view.followed.empty()) add("follows", asOneWord(view.followed));
    if (view.view.empty()) words << "auto";
    else add("shows", asOneWord(view.view));
    if (view.details) words << "details";
    if (view.showsEverything) words << "everything";
    if (!view.panel.empty()) add("panel", asOneWord(view.panel));
    if (!view.entry.empty()) add("entry", asOneWord(view.entry));
    if (!view.courses.empty()) add("courses", asOneWord(view.courses));
    if (!view.votes.empty()) add("votes", asOneWord(view.votes));
    if (const std::optional<ViewState::Asked>& asked = view.asked) {
        add("asks", asOneWord(asked->text));
        for (const RunPlace place : {asked->start, asked->cursor}) words << number(place.step) << number(place.time.us);
        words << number(asked->details.options.size()) << number(asked->details.right);
        for (const std::string& option : asked->details.options) words << asOneWord(option);
    }
    if (view.axis) words << "axis" << number(view.axis->measure) << number(view.axis->from) << number(view.axis->span);
    return words.join(' ').toStdString();
}

ViewState parseView(const std::string& words, int servers) {
    return words.empty() ? ViewState() : ViewReader(words, servers).read();
}

}  // namespace zab
