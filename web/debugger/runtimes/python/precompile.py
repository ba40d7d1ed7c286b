"""Adds bytecode to Pyodide's standard library. The build runs this, in Pyodide.

The library comes as source, and compiling the part that every start imports takes two thirds of that start.
"""

import importlib
import importlib.util
import marshal
import shutil
import sys
import zipfile

# What `_playground` and most programs import, besides Pyodide's own imports.
COMMON = "argparse ast datetime enum json pathlib random selectors signal socket threading traceback typing"

# PEP 552: the bytecode carries a hash of its source, which Python does not check.
UNCHECKED_HASH = (1).to_bytes(4, "little")

for name in COMMON.split():
    importlib.import_module(name)

library = next(path for path in sys.path if path.endswith(".zip"))
paths = {getattr(module, "__file__", None) or "" for module in list(sys.modules.values())}
with zipfile.ZipFile(shutil.copy(library, "/compiled.zip"), "a") as archive:
    for path in sorted(path for path in paths if path.startswith(library)):
        name = path.removeprefix(library + "/")
        source = archive.read(name)
        head = importlib.util.MAGIC_NUMBER + UNCHECKED_HASH + importlib.util.source_hash(source)
        code = marshal.dumps(compile(source, path, "exec", dont_inherit=True))
        # A ZipInfo has a fixed date, so every build writes the same file.
        archive.writestr(zipfile.ZipInfo(name + "c"), head + code, zipfile.ZIP_DEFLATED)
