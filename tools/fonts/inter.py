#!/usr/bin/env python3
"""Makes the page's font, www/font/inter-latin.woff2: a Latin subset of Inter with weights 400 to 700.

The result is kept in the repository. To make it again:

    apt-get install fonts-inter-variable   # 4.0~beta7+ds-1
    pip install fonttools==4.60.1 brotli
    python3 tools/fonts/inter.py [SOURCE.ttf]

Browsers do not check the file's age, so give it a new name when its characters change.
"""

import sys
from pathlib import Path

from fontTools import subset
from fontTools.ttLib import TTFont
from fontTools.varLib import instancer

SOURCE = "/usr/share/fonts/truetype/inter-vf/Inter-roman.var.ttf"
OUT = Path(__file__).parent.parent.parent / "www" / "font" / "inter-latin.woff2"

# ASCII, and the other characters of the English interface. The rest comes from the system's font.
CHARACTERS = "".join(map(chr, range(0x20, 0x7F))) + "\u00a0±·×é–—‘’“”…‰‹›←→−≤≥"


def main():
    font = TTFont(sys.argv[1] if len(sys.argv) > 1 else SOURCE, recalcTimestamp=False)
    options = subset.Options()
    options.layout_features = ["kern", "tnum"]
    options.hinting = False
    options.name_IDs = [0, 1, 2, 4, 5, 6, 13, 14]
    subsetter = subset.Subsetter(options)
    subsetter.populate(text=CHARACTERS)
    subsetter.subset(font)
    limits = {axis.axisTag: None for axis in font["fvar"].axes} | {"wght": (400, 700)}
    font = instancer.instantiateVariableFont(font, limits)
    font.flavor = "woff2"
    font.save(OUT)
    print(f"{OUT}: {OUT.stat().st_size} bytes, {len(font.getBestCmap())} characters")


main()
