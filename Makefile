# The entry points. The work is done by the scripts in tools/, which also run on their own.

.DEFAULT_GOAL := help
.PHONY: help play test check check-page browser-test pictures manual dist bench clean

help:
	@echo "make play    install missing tools, build the page and serve it locally"
	@echo "make test    run every check, as CI does"
	@echo "make check   run formatting, lints and native tests, without WebAssembly"
	@echo "make check-page"
	@echo "             run the other checks: scripts, the release build and all browser tests"
	@echo "make browser-test FILE=stage [NAME=PATTERN]"
	@echo "             run one file of browser tests, or some of its tests, against a quick build"
	@echo "make pictures [NAME...] [AGAINST=COMMIT]"
	@echo "             take screenshots of every screen, or of those that differ from a commit"
	@echo "make manual  build docs/ into target/manual/, which make play serves"
	@echo "make dist    build the page as a folder of static files, dist/, and its packages"
	@echo "make bench   run the benchmarks"
	@echo "make clean   remove the build output, but keep the installed tools"

play:
	@bash tools/play.sh

test:
	@bash tools/test.sh

check:
	@bash tools/test.sh native

check-page:
	@bash tools/test.sh page

# Make exports the variables of its command line. The shell expands them, so a pattern may contain quotes.
browser-test:
	@bash tools/quick.sh
	@bash tools/browser.sh "$$FILE" "$(if $(filter command line,$(origin NAME)),$$NAME)"

# The words after `pictures` are screen names, not targets.
ifeq ($(firstword $(MAKECMDGOALS)),pictures)
screens := $(wordlist 2,$(words $(MAKECMDGOALS)),$(MAKECMDGOALS))
.PHONY: $(screens)
$(screens): pictures ; @:
endif

pictures:
	@bash tools/dist.sh
	@node tools/pictures.mjs $(screens) $(if $(AGAINST),--against $(AGAINST))
	@$(if $(screens)$(AGAINST),,node tools/screenshots.mjs)

manual:
	@bash -c '. tools/setup.sh && need_command && bash tools/manual.sh'

dist:
	@bash tools/dist.sh --sizes
	@node tools/package.mjs

bench:
	@cargo bench --locked --features cluster --bench '*'
	@bash tools/dist.sh
	@node tools/loading.mjs
	@node tools/bench-page.mjs
	@node tools/bench-outcome.mjs
	@node tools/bench-smooth.mjs
	@node tools/bench-overlay.mjs
	@node tools/bench-search.mjs
	@node tools/bench-convictions.mjs

clean:
	@cargo clean
	@rm -rf dist
