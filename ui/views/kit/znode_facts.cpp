// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/kit/znode_facts.h"

#include "ui/views/kit/parts.h"
#include "ui/words/text/markup.h"

#include <QRegularExpression>

#include <charconv>

namespace zab {
namespace {

constexpr std::size_t kSequenceDigits = 10;

}  // namespace

std::optional<std::int64_t> sequenceOf(std::string_view name) {
    if (name.size() < kSequenceDigits) return std::nullopt;
    const std::string_view digits = name.substr(name.size() - kSequenceDigits);
    std::int64_t number = 0;
    const char* end = digits.data() + digits.size();
    if (digits.front() == '-' || std::from_chars(digits.data(), end, number).ptr != end) return std::nullopt;
    return number;
}

QString znodeLabel(std::string_view path) {
    // Curator and kazoo begin a name with a random id, by which they find their znode after a lost reply.
    static const QRegularExpression filler(QStringLiteral("^(_c_[0-9a-f-]{36}|[0-9a-f]{32}(?=__))?[-_]*|[-_]+$"));
    std::string_view name = baseName(path);
    const std::optional<std::int64_t> number = sequenceOf(name);
    if (number) name.remove_suffix(kSequenceDigits);
    QString label = QString::fromUtf8(name.data(), std::ssize(name));
    if (number || name.starts_with("_c_")) label.remove(filler);
    return number ? QStringLiteral("%1 #%2").arg(label, QString::number(*number)).trimmed() : label;
}

QString shortPathWord(const std::string& path) {
    if (!path.starts_with('/') || path.size() == 1) return QString::fromStdString(path);
    return QString::fromStdString(joinPath(parentPath(path), znodeLabel(path).toStdString()));
}

QString quotedData(std::string_view data, qsizetype letters) {
    const QString text =
        QString::fromUtf8(data.data(), std::min<qsizetype>(std::ssize(data), 4 * letters + 4)).simplified();
    return QLatin1Char('"') + cutShort(text, letters + 1) + QLatin1Char('"');
}

QString joinedByDot(const QString& first, const QString& second) {
    return first.isEmpty() || second.isEmpty() ? first + second : first + QStringLiteral(" · ") + second;
}

const ClientView* ownerOfSession(const ClusterView& cluster, SessionId session) {
    return findBy(cluster.clients, session, &ClientView::lastSession);
}

bool isUsersZnode(const ClusterView& cluster, std::string_view path) {
    const auto isWithin = [path](const std::string& top) { return path == top || path.starts_with(top + '/'); };
    const auto ownsIt = [&](const RecipeView& recipe) {
        return isChain(recipe.kind) ? isWithin(recipe.path) : path.starts_with(recipe.path + '/');
    };
    return path.size() > 1 && !isWithin("/zookeeper") && path.find("/_c_") == path.npos &&
           std::ranges::none_of(cluster.recipes, ownsIt);
}

bool isUncommitted(const ServerView& server, const std::string& path) {
    const Znode* znode = server.tree.find(path);
    return std::ranges::any_of(server.log, [&](const LogCell& entry) {
        if (entry.committed || entry.voided || !entry.isDescribed) return false;
        if (znode) return entry.zxid == znode->mzxid;
        return entry.op == OpCode::Delete && entry.path == path && entry.zxid <= server.lastProcessed;
    });
}

QString uncommittedWords(const ServerView& server) {
    return server.serving ? ViewText::tr("not committed") : ViewText::tr("not committed, not served");
}

}  // namespace zab
