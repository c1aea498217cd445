// SPDX-License-Identifier: GPL-3.0-or-later
// Which lines of a file belong to which of its branches, and those that compare two of them.
#pragma once

#include "engine/script/language/zoo_cfg.h"

#include <deque>

namespace zab::script {

struct SourceLine {
    int number = 0;
    std::string_view text;              ///< from its beginning to the end of the file
    const ZooLine* property = nullptr;  ///< if it is a line of a zoo.cfg
};
struct BranchLines {
    std::string name;
    std::vector<SourceLine> lines;  ///< as a file of its own would have them: all set-up, the shared commands, its own
    int end = 0;                    ///< the line at which to say that something is missing
};

/// The lines of a file, sorted into its branches. They point into the text and into this object.
class FileLines {
public:
    /// Throws ParseFailure with its line. O(length).
    FileLines(std::string_view text, std::string_view file, const FileReader& readFile, int firstLine = 1);
    FileLines(const FileLines&) = delete;
    FileLines& operator=(const FileLines&) = delete;
    ~FileLines() = default;

    /// A file without a line `branch` has one, without a name.
    const std::vector<BranchLines>& branches() const { return m_branches; }
    bool isWholeZooCfg() const { return m_isWholeZooCfg; }
    const std::vector<ParseFailure>& warnings() const { return m_warnings; }
    /// As Script::portableText, for the script that these lines have given.
    std::string portableText(const Script& script) const;

private:
    int splitLabFile(std::vector<SourceLine>& shared, int number);
    void addDynamicFile(std::vector<SourceLine>& lines, const std::vector<SourceLine>& shared,
                        const FileReader& readFile);

    std::string_view m_text;
    bool m_isWholeZooCfg;
    std::deque<ZooLine> m_properties;
    std::deque<std::string> m_dynamicFiles;
    std::map<const char*, std::pair<std::size_t, std::string>>
        m_inlined;  ///< at a dynamicConfigFile line: its length, and the file's lines
    std::vector<BranchLines> m_branches;
    std::vector<ParseFailure> m_warnings;
};

bool isServersLine(const SourceLine& line);
/// A right one or a wrong one.
bool isSetupLine(LineReader line);
/// What a set-up line sets, in small letters, if that may be said only once; else "".
std::string settingOf(const LineReader& line);

/// "expect more packets than …" (comparison.cpp). It names one of `others`.
bool isComparison(const LineReader& line);
BranchComparison parseComparison(LineReader& line, const std::set<std::string>& others);

}  // namespace zab::script
