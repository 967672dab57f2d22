package runtime

// Constants of Linux that the runtime lacks. The build adds the numbers of system calls, which depend on the processor.
const (
	_EBADF         = 9
	_ESRCH         = 3
	_EADDRINUSE    = 98
	_EADDRNOTAVAIL = 99

	_F_GETFD         = 1
	_F_SETFL         = 4
	_F_DUPFD_CLOEXEC = 1030
	_PR_SET_DUMPABLE = 4
	_RLIMIT_NPROC    = 6
	_POLLIN          = 1
	_WNOHANG         = 1

	_EPOLLIN       = 0x1
	_EPOLLOUT      = 0x4
	_EPOLLERR      = 0x8
	_EPOLLHUP      = 0x10
	_EPOLLRDHUP    = 0x2000
	_EPOLLONESHOT  = 1 << 30
	_EPOLLET       = 1 << 31
	_EPOLL_CTL_ADD = 1
	_EPOLL_CTL_DEL = 2
	_EPOLL_CTL_MOD = 3

	_AF_INET      = 2
	_SOCK_STREAM  = 1
	_SOL_SOCKET   = 1
	_SO_REUSEADDR = 2
	_SIOCOUTQ     = 0x5411
	_SIOCOUTQNSD  = 0x894b
)
