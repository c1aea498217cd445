// SPDX-License-Identifier: GPL-3.0-or-later
// A long computation that its caller can pause.
#pragma once

#include <coroutine>
#include <exception>
#include <functional>
#include <memory>
#include <optional>
#include <type_traits>
#include <utility>
#include <variant>

namespace zab {

/// Each call does a little more, and the last one returns the result. Copies share their state. To cancel, stop
/// calling.
///
/// Make one from a function, or write a coroutine: `co_yield {}` ends a slice, and `co_await` takes over the slices of
/// another computation, and its exceptions. A coroutine starts with its first slice, so whatever it takes by reference
/// must outlive it.
template <class Result = std::monostate>
class [[nodiscard]] Slices {
    struct Promise;
    struct PromiseOfValue;
    struct PromiseOfNothing;

public:
    using promise_type = std::conditional_t<std::is_same_v<Result, std::monostate>, PromiseOfNothing, PromiseOfValue>;

    Slices() = default;
    template <class Function>
        requires(!std::is_same_v<Function, Slices> && std::is_invocable_r_v<std::optional<Result>, Function&>)
    Slices(Function next) : m_next(std::move(next)) {}

    std::optional<Result> operator()() const { return m_next(); }
    explicit operator bool() const { return m_next != nullptr; }

    auto operator co_await() const { return Awaiter{this}; }

private:
    struct Awaiter;
    std::function<std::optional<Result>()> m_next;
};

template <class Result>
struct Slices<Result>::Awaiter {
    const Slices* next;
    std::optional<Result> result = {};
    std::exception_ptr error = nullptr;

    bool await_ready() {
        try {
            return (result = (*next)()).has_value();
        } catch (...) {
            error = std::current_exception();
            return true;
        }
    }
    void await_suspend(auto caller) {
        caller.promise().finishAwaited = [this] { return await_ready(); };
    }
    Result await_resume() {
        if (!result) std::rethrow_exception(error);
        return std::move(*result);
    }
};

template <class Result>
struct Slices<Result>::Promise {
    std::optional<Result> result;
    std::function<bool()> finishAwaited;  ///< does a slice of the awaited computation, and says whether it has ended

    Slices get_return_object() {
        using Handle = std::coroutine_handle<promise_type>;
        const std::shared_ptr<void> frame(Handle::from_promise(static_cast<promise_type&>(*this)).address(),
                                          [](void* address) { Handle::from_address(address).destroy(); });
        return [this, frame]() -> std::optional<Result> {
            if (finishAwaited && !finishAwaited()) return std::nullopt;
            finishAwaited = nullptr;
            Handle::from_address(frame.get()).resume();  // NOLINT(readability-redundant-smartptr-get)
            return std::move(result);
        };
    }
    std::suspend_always initial_suspend() { return {}; }
    std::suspend_always final_suspend() noexcept { return {}; }
    std::suspend_always yield_value(std::monostate) { return {}; }
    void unhandled_exception() { throw; }
};

template <class Result>
struct Slices<Result>::PromiseOfValue : Promise {
    void return_value(Result value) { this->result = std::move(value); }
};

template <class Result>
struct Slices<Result>::PromiseOfNothing : Promise {
    void return_void() { this->result.emplace(); }
};

template <class Result>
Result finishSlices(const Slices<Result>& next) {
    for (;;)
        if (std::optional<Result> result = next()) return std::move(*result);
}

}  // namespace zab
