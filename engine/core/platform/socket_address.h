// SPDX-License-Identifier: GPL-3.0-or-later
// sockaddr_in, for a library that takes the system's own addresses.
#pragma once

#ifdef _WIN32
#include <winsock2.h>
#else
#include <netinet/in.h>
#endif
