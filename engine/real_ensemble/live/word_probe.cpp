// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/real_ensemble/live/word_probe.h"

#include <QCoreApplication>
#include <QNetworkProxy>

namespace zab::real::live {
namespace {

constexpr qsizetype kLongestWordReply = qsizetype{256} * 1024;

}  // namespace

WordProbe::WordProbe(HostAddress address, int timeoutMs, std::function<void(const WordReply&)> take)
    : m_address(std::move(address)), m_take(std::move(take)) {
    m_socket.setProxy(QNetworkProxy::NoProxy);  // a proxy is not one of the given hosts
    m_socket.setReadBufferSize(kLongestWordReply);
    m_timeout.setSingleShot(true);
    m_timeout.setInterval(timeoutMs);
    QObject::connect(&m_timeout, &QTimer::timeout, &m_socket, [this] {
        finish({.host = m_address.text(),
                .word = m_word,
                .lines = {QCoreApplication::translate("Live", "No reply in time")},
                .isSilent = m_socket.state() == QAbstractSocket::ConnectedState && m_bytes.isEmpty()});
    });
    QObject::connect(&m_socket, &QTcpSocket::connected, &m_socket,
                     [this] { m_socket.write(nameOf(m_word).toLatin1()); });
    QObject::connect(&m_socket, &QTcpSocket::readyRead, &m_socket, [this] {
        m_bytes += m_socket.readAll();
        if (isBusy() && m_bytes.size() >= kLongestWordReply)
            finish(WordReply::ofBytes(m_address.text(), m_word, m_bytes));
    });
    QObject::connect(&m_socket, &QTcpSocket::errorOccurred, &m_socket,
                     [this](QAbstractSocket::SocketError error) { onError(error); });
}

WordProbe::~WordProbe() { m_socket.disconnect(); }

void WordProbe::ask(FourLetterWord word) {
    m_word = word;
    m_bytes.clear();
    m_timeout.start();
    m_socket.connectToHost(m_address.name, m_address.port);
}

/// A server ends its reply by closing the connection.
void WordProbe::onError(QAbstractSocket::SocketError error) {
    if (!isBusy()) return;
    if (!m_bytes.isEmpty()) return finish(WordReply::ofBytes(m_address.text(), m_word, m_bytes));
    const bool isRefused = error == QAbstractSocket::ConnectionRefusedError;
    const WordReply::Status outcome = isRefused ? WordReply::Status::Refused : WordReply::Status::Unreachable;
    finish({m_address.text(), m_word, outcome, {m_socket.errorString()}});
}

void WordProbe::finish(const WordReply& reply) {
    m_timeout.stop();
    m_socket.abort();
    m_take(reply);
}

}  // namespace zab::real::live
