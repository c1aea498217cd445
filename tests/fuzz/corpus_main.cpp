// SPDX-License-Identifier: GPL-3.0-or-later
// Plays the corpus without libFuzzer, so that every compiler can: each file as it is, and with seeded changes.
//   corpus Lab|Wire|Requests|Logs FOLDER [CHANGES OF EACH FILE]
#include "engine/core/base/prng.h"
#include "tests/fuzz/readers.h"

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>
#include <vector>

namespace {

/// A few bytes changed, taken out, doubled, or brought in from another file.
std::string changed(std::string text, const std::string& other, zab::Prng& random) {
    const auto below = [&](std::size_t n) { return static_cast<std::size_t>(random.below(static_cast<std::int64_t>(n))); };
    for (std::size_t n = 1 + below(4); n > 0; --n) {
        const std::size_t at = below(text.size() + 1), length = below(16), from = below(other.size() + 1);
        switch (below(4)) {
            case 0: text.erase(at, length); break;
            case 1: text.insert(at, text.substr(at, length)); break;
            case 2: text.insert(at, other.substr(from, length)); break;
            default: text.insert(at, 1, static_cast<char>(below(256))); break;
        }
    }
    return text;
}

}  // namespace

int main(int argc, char** argv) {
    if (argc < 3) return std::fputs("which reader, and which folder?\n", stderr), 2;
    const std::string_view reader = argv[1];
    auto play = reader == "Lab" ? zab::fuzz::readLab : reader == "Wire" ? zab::fuzz::readWire : zab::fuzz::readRequests;
#ifdef ZAB_HAS_LOG_READER
    if (reader == "Logs") play = zab::fuzz::readLogs;
#endif
    std::vector<std::filesystem::path> files;
    for (const auto& entry : std::filesystem::directory_iterator(argv[2])) files.push_back(entry.path());
    std::sort(files.begin(), files.end());
    std::vector<std::string> texts;
    for (const auto& path : files) {
        std::ifstream in(path, std::ios::binary);
        texts.emplace_back(std::istreambuf_iterator<char>(in), std::istreambuf_iterator<char>());
    }
    if (texts.empty()) return std::fputs("there is no corpus\n", stderr), 1;
    const int changes = (argc > 3 ? std::atoi(argv[3]) : 0) / (std::getenv("ZAB_ALL") ? 1 : 4);
    const char* chosen = std::getenv("ZAB_SAMPLE");
    const std::size_t sample = chosen ? std::strtoul(chosen, nullptr, 10) : 0;
    for (std::size_t i = 0; i < texts.size(); ++i) {
        std::printf("%s\n", files[i].string().c_str());   // the last one is the one that breaks
        std::fflush(stdout);
        play(texts[i]);
        zab::Prng random(i + 1 + sample * texts.size());
        for (int n = 0; n < changes; ++n) play(changed(texts[i], texts[(i + static_cast<std::size_t>(n)) % texts.size()], random));
    }
    return 0;
}
