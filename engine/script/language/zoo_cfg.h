// SPDX-License-Identifier: GPL-3.0-or-later
// The one reader of zoo.cfg, as a whole file or pasted into a .lab file: Java's properties (properties.h), read as
// QuorumPeerConfig reads them. What ZabLab can still play gets a warning; only the rest is refused.
#pragma once

#include "engine/script/language/line_reader.h"
#include "engine/script/language/properties.h"
#include "engine/script/language/zoo_settings.h"

namespace zab::script {

/// A property with what ZabLab knows about its key.
struct ZooLine : JavaProperty {
    const ZooSetting* setting = nullptr;
    int dynamicLine = 0;  ///< its line in the dynamicConfigFile, which `line` then names; else 0
    bool isCut = false;   ///< it ends with a backslash, but a line of its own follows

    /// By the key of its row in the table, such as "server.*".
    bool is(std::string_view row) const { return setting != nullptr && setting->key == row; }
    Phrase name() const;
    /// The value that was meant: without a comment after it, and with ASCII for full-width symbols.
    std::string bareValue() const;
    /// Whether the value has what its author meant as a comment: text after '#' or "//", or in brackets.
    bool hasComment() const;
    /// An error or a warning at this line.
    ParseFailure remark(int column, Phrase what) const;
};

/// A whole zoo.cfg has no line of the .lab language, and is not named *.lab. It means exactly what it means to
/// ZooKeeper, whereas lines in a .lab file may also be spelled as that language allows.
bool isWholeZooCfg(std::string_view text, std::string_view file);
/// Whether the file describes containers, as those of Compose, Kubernetes and Helm do.
bool isYaml(std::string_view text, std::string_view file);
std::vector<ZooLine> readWholeZooCfg(std::string_view text);
/// A quick look at the first token of a line of a .lab file: false if takePastedLine() would leave the line.
bool mayBePasted(const Token& first);
/// Of a .lab file: takes a property or a '!' comment off `text`, and counts its lines. False for any other line.
bool takePastedLine(std::string_view& text, int& line, std::optional<ZooLine>& taken);
/// The servers, groups and weights in the file that `naming` names. Throws ParseFailure with its line.
std::vector<ZooLine> readDynamicFile(const ZooLine& naming, std::string_view content,
                                     std::vector<ParseFailure>& warnings);

/// The zoo.cfg lines of one branch. Every function throws ParseFailure with its line.
class ZooCfg {
public:
    ZooCfg(const std::vector<const ZooLine*>& lines, bool isWhole, Script& script, Setup& setup);

    /// Before all set-up lines, or right after the line `servers` if there is one.
    void applyServers(bool afterServersLine);
    /// At its place among the set-up lines. False if a later line has the same key.
    bool apply(const ZooLine& line);
    /// After the set-up: what ZooKeeper demands of a file as a whole.
    void checkWhole();

private:
    const ZooLine* find(std::string_view row) const;
    void warn(const ZooLine& line, int column, Phrase what);
    void applySetting(const ZooLine& line);
    void applyServerLines(bool afterServersLine);
    MemberConfig* memberWithId(std::int64_t id);
    void applyGroups();
    void applyWeight(const ZooLine& line);
    /// Of a server, group or weight line, which ZooKeeper does not trim.
    std::string memberValue(const ZooLine& line);

    std::vector<const ZooLine*> m_lines;           ///< the last line of each key
    std::map<std::string, const ZooLine*> m_last;  ///< the same by key
    std::map<std::string_view, const ZooLine*> m_firstOfRow;
    bool m_isWhole;
    bool m_isOfMachine = false;  ///< has a dataDir or a client port, so it was written for a real server
    Script& m_script;
    Setup& m_setup;
};

/// `zab serve --set` for a setting that is a set-up line. Empty, or what is wrong with the value.
Phrase applySetOption(const ZooSetting& setting, std::string_view value, Scenario& scenario);

}  // namespace zab::script
