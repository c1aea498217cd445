// SPDX-License-Identifier: GPL-3.0-or-later
// Jute, ZooKeeper's encoding (§8.1). A record names its fields once, for both directions:
//     static void fields(auto& r, auto& io) { io(r.path, r.version); }
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

namespace zab {

/// A string or buffer that may be null, and is written so again. A plain string that is null is a broken record.
template <class String, class Flag>
struct Nullable {
    String& text;
    Flag& isNull;
};
template <class String, class Flag>
Nullable<String, Flag> nullable(String& text, Flag& isNull) {
    return {text, isNull};
}

/// One that means the same null as empty.
template <class String>
struct OrEmpty {
    String& text;
};
template <class String>
OrEmpty<String> orEmpty(String& text) {
    return {text};
}

/// Written without a loop, so that compilers make one instruction of it.
template <class T>
void storeBigEndian(char* to, T number) {
    [&]<std::size_t... I>(std::index_sequence<I...>) {
        ((to[I] = static_cast<char>(static_cast<std::uint64_t>(number) >> (8 * (sizeof(T) - 1 - I)))), ...);
    }(std::make_index_sequence<sizeof(T)>());
}

class JuteWriter {
public:
    static constexpr bool kReads = false;
    JuteWriter() = default;                                 ///< only counts
    explicit JuteWriter(std::string& out) : m_out(&out) {}  ///< appends

    template <class... Fields>
    void operator()(const Fields&... fields) {
        (put(fields), ...);
    }
    void raw(std::string_view bytes) {
        m_size += bytes.size();
        if (m_out) m_out->append(bytes);
    }
    std::size_t size() const { return m_size; }  ///< of what went through this writer

private:
    template <class T>
    void put(const T& v) {
        if constexpr (std::is_integral_v<T> || std::is_enum_v<T>) {
            char bytes[sizeof v];
            storeBigEndian(bytes, v);
            raw({bytes, sizeof v});
        } else if constexpr (std::is_convertible_v<const T&, std::string_view>) {
            put(static_cast<std::int32_t>(std::string_view(v).size()));
            raw(v);
        } else if constexpr (requires { T::fields(v, *this); }) {
            T::fields(v, *this);
        } else {
            put(v.value);
        }
    }
    template <class T>
    void put(const std::vector<T>& all) {
        put(static_cast<std::int32_t>(all.size()));
        for (const T& one : all) put(one);
    }
    template <class String, class Flag>
    void put(const Nullable<String, Flag>& v) {
        v.isNull ? put(std::int32_t{-1}) : put(v.text);
    }
    template <class String>
    void put(const OrEmpty<String>& v) {
        put(v.text);
    }

    std::string* m_out = nullptr;
    std::size_t m_size = 0;
};

/// Never throws, and allocates in proportion to the bytes that are there. Behind the first fault all fields are 0 or
/// empty.
class JuteReader {
public:
    static constexpr bool kReads = true;
    explicit JuteReader(std::string_view bytes) : m_rest(bytes) {}

    template <class... Fields>
    void operator()(Fields&&... fields) {
        (get(fields), ...);
    }
    std::string_view raw(std::size_t size) {
        if (size > m_rest.size()) fail();
        const std::string_view taken = m_rest.substr(0, size);
        m_rest.remove_prefix(taken.size());
        return taken;
    }
    std::string_view rest() const { return m_rest; }
    bool isGood() const { return m_isGood; }
    void fail() { m_isGood = false, m_rest = {}; }

private:
    template <class T>
    void get(T& v) {
        if constexpr (std::is_integral_v<T> || std::is_enum_v<T>) {
            std::uint64_t bits = 0;
            for (const char c : raw(sizeof v)) bits = bits << 8 | static_cast<unsigned char>(c);
            v = static_cast<T>(bits);
        } else if constexpr (requires { T::fields(v, *this); }) {
            T::fields(v, *this);
        } else {
            get(v.value);
        }
    }
    /// -1: null.
    std::int32_t length() {
        std::int32_t n = 0;
        get(n);
        if (n < -1) fail();
        return n;
    }
    /// False: it is null.
    bool text(std::string& s) {
        const std::int32_t n = length();
        s = raw(n < 0 ? 0 : static_cast<std::size_t>(n));
        return n != -1;
    }
    void get(std::string& s) {
        if (!text(s)) fail();
    }
    void get(Nullable<std::string, bool>& v) { v.isNull = !text(v.text); }
    void get(OrEmpty<std::string>& v) { text(v.text); }
    template <class T>
    void get(std::vector<T>& all) {
        all.clear();
        for (std::int32_t n = length(); n > 0 && m_isGood; --n) get(all.emplace_back());
    }

    std::string_view m_rest;
    bool m_isGood = true;
};

/// Their bytes, one after the other.
template <class... Fields>
std::string juteOf(const Fields&... fields) {
    std::string bytes;
    JuteWriter out(bytes);
    out(fields...);
    return bytes;
}

/// How many they would be.
template <class... Fields>
std::size_t juteSize(const Fields&... fields) {
    JuteWriter counter;
    counter(fields...);
    return counter.size();
}

}  // namespace zab
