// SPDX-License-Identifier: GPL-3.0-or-later
// A queue for state that is often empty and often copied. A std::deque allocates twice even to be empty, and a
// std::vector takes linear time to lose its first element.
#pragma once

#include <cstddef>
#include <utility>
#include <vector>

namespace zab {

/// push_back and pop_front take amortized constant time. Both invalidate references.
template <class T>
class Fifo {
public:
    using Iterator = typename std::vector<T>::const_iterator;

    bool empty() const { return m_items.empty(); }
    std::size_t size() const { return m_items.size() - m_head; }
    Iterator begin() const { return m_items.begin() + static_cast<std::ptrdiff_t>(m_head); }
    Iterator end() const { return m_items.end(); }
    T& front() { return m_items[m_head]; }
    const T& front() const { return m_items[m_head]; }
    const T& back() const { return m_items.back(); }

    void push_back(T item) { m_items.push_back(std::move(item)); }
    void pop_front() {
        m_items[m_head++] = T();
        if (m_head < size()) return;
        m_items.erase(m_items.begin(), begin());
        m_head = 0;
    }
    /// Linear time, unless it is the first element.
    void erase(Iterator at) {
        if (at == begin()) return pop_front();
        m_items.erase(at);  // the first element remains, so the queue is not empty
    }
    void clear() {
        m_items.clear();
        m_head = 0;
    }

private:
    std::vector<T> m_items;
    std::size_t m_head = 0;  ///< the elements before it have left
};

}  // namespace zab
