// SPDX-License-Identifier: GPL-3.0-or-later
// An Emscripten library. Qt delivers its posted events through emscripten_async_call, which uses setTimeout. A browser
// delays nested timeouts by 4 ms each, and a frame needs several. A message on a channel has no such delay.
/* global addToLibrary, callUserCallback, dynCall, postedCalls */
addToLibrary({
    $postedCalls: { waiting: [], channel: null },
    emscripten_async_call__deps: ["$callUserCallback", "$dynCall", "$postedCalls"],
    emscripten_async_call: (callback, argument, delayMs) => {
        const call = () => callUserCallback(() => dynCall("vi", callback, [argument]));
        if (delayMs !== 0) return void setTimeout(call, delayMs);
        if (!postedCalls.channel) {
            postedCalls.channel = new MessageChannel();
            postedCalls.channel.port1.onmessage = () => postedCalls.waiting.shift()();
        }
        postedCalls.waiting.push(call);
        postedCalls.channel.port2.postMessage(null);
    },
});
