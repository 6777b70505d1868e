# The entry points. The work is done by the scripts in tools/, which also run on their own.

.DEFAULT_GOAL := help
.PHONY: help play test test-more test-all test-site check browser-test pictures manual dist bench clean

help:
	@echo "make play    install missing tools, build the page and serve it locally"
	@echo "make test    run the tests of every crate, and the app's main paths in a browser"
	@echo "make test-more"
	@echo "             run what CI adds to that: lints, more regressions, the release page and most browser tests"
	@echo "make test-all"
	@echo "             run everything, with all seeds, screens, engines and browsers"
	@echo "make test-site"
	@echo "             open the site that make dist has built in a browser"
	@echo "make check   run only formatting, lints, API docs and packaging"
	@echo "make browser-test FILE=stage [NAME=PATTERN]"
	@echo "             run one file of browser tests, or some of its tests, against a development build"
	@echo "make pictures [NAME...] [AGAINST=COMMIT]"
	@echo "             take screenshots of every screen, or of those that differ from a commit"
	@echo "make manual  build docs/ into target/manual/, which make play serves, and redraw its figures"
	@echo "make dist    build the page as a folder of static files, dist/, and its packages"
	@echo "make bench   run the benchmarks"
	@echo "make clean   remove the build output, but keep the installed tools"

play:
	@bash tools/play/play.sh

test:
	@bash tools/test/test.sh main

test-more:
	@bash tools/test/test.sh more

test-all:
	@bash tools/test/test.sh all

test-site:
	@bash tools/test/test.sh site

check:
	@bash tools/test/test.sh lints

# Make exports the variables of its command line. The shell expands them, so a pattern may contain quotes.
browser-test:
	@bash tools/build/quick.sh
	@bash tools/test/browser.sh "$$FILE" "$(if $(filter command line,$(origin NAME)),$$NAME)"

# The words after `pictures` are screen names, not targets.
ifeq ($(firstword $(MAKECMDGOALS)),pictures)
screens := $(wordlist 2,$(words $(MAKECMDGOALS)),$(MAKECMDGOALS))
.PHONY: $(screens)
$(screens): pictures ; @:
endif

pictures:
	@bash tools/build/dist.sh
	@node tools/pictures/pictures.mjs $(screens) $(if $(AGAINST),--against $(AGAINST))
	@$(if $(screens)$(AGAINST),,node tools/pictures/screenshots.mjs)
	@$(if $(screens)$(AGAINST),,node tools/pictures/screencast.mjs)
	@$(if $(screens)$(AGAINST),,$(MAKE) manual)

manual:
	@bash tools/site/manual.sh
	@node tools/site/figures.mjs pictures

dist:
	@bash tools/build/dist.sh --packages

# With CARGO_PROFILE_RELEASE_PANIC=unwind, the benchmarks share the build of the command.
bench:
	@cargo bench --locked --features cluster --bench '*'
	@bash tools/build/dist.sh
	@node tools/bench/loading.mjs
	@node tools/bench/page.mjs
	@node tools/bench/outcome.mjs
	@node tools/bench/smooth.mjs
	@node tools/bench/overlay.mjs
	@node tools/bench/search.mjs
	@node tools/bench/editor.mjs
	@node tools/bench/counterexamples.mjs

clean:
	@cargo clean
	@rm -rf dist target
