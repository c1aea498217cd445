// SPDX-License-Identifier: GPL-3.0-or-later
// Copying, moving and destroying a large value instantiates hundreds of templates in every source that does it.
// These two macros compile that code once: the first goes into the class, the second into its source file.
#pragma once

// NOLINTBEGIN(bugprone-macro-parentheses): the argument is a type name
#define ZAB_DECLARE_OUT_OF_LINE(Type)       \
    Type(const Type& other);                \
    Type(Type&& other) noexcept;            \
    Type& operator=(const Type& other);     \
    Type& operator=(Type&& other) noexcept; \
    ~Type()

#define ZAB_DEFINE_OUT_OF_LINE(Type)                        \
    Type::Type(const Type& other) = default;                \
    Type::Type(Type&& other) noexcept = default;            \
    Type& Type::operator=(const Type& other) = default;     \
    Type& Type::operator=(Type&& other) noexcept = default; \
    Type::~Type() = default
// NOLINTEND(bugprone-macro-parentheses)
