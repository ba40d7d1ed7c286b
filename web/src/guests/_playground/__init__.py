"""Runs many copies of an unmodified Python program in one interpreter, in virtual time.

`python.ts` calls `program`. `scheduler` suspends and resumes copies, `modules` keeps their modules apart,
`system` and `threads` stand in for the operating system, `disk` holds their files, and `variables` watches them.
"""
