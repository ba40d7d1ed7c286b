"""Runs an unmodified Python program as several processes in one interpreter, in virtual time.

`runtime.ts` calls `program`. `scheduler` suspends and resumes processes, and `modules` keeps their modules apart.
`system` replaces the operating system with `sockets`, `resolver`, `polling` and `clock`; `threads` replaces `_thread`.
`disk` holds a replica's files, `variables` watches its state, and `causes` classifies its errors.
"""
