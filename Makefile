# Everything a visitor or a developer needs, one word each.  The substance is in tools/, in scripts
# that can be read and run on their own.

.DEFAULT_GOAL := help
.PHONY: help play test pictures dist bench clean

help: ## what can be made
	@echo "make play    set up what is missing, build the page and serve it on this machine"
	@echo "make test    every check, in order; the same that the published page has to pass"
	@echo "make pictures [NAME...] [AGAINST=COMMIT]"
	@echo "             every screen on a sheet of its own, to look through; or what a change made different"
	@echo "make dist    the page as a folder of static files, dist/, for any host and any path"
	@echo "make bench   the measurements, printed as tables"
	@echo "make clean   remove what was built (the installed tools stay)"

play: ## build and serve
	@bash tools/play.sh

test: ## every check
	@bash tools/test.sh

# What follows `pictures` are names of screens and not things to make.
ifeq ($(firstword $(MAKECMDGOALS)),pictures)
screens := $(wordlist 2,$(words $(MAKECMDGOALS)),$(MAKECMDGOALS))
.PHONY: $(screens)
$(screens): pictures ; @:
endif

pictures: ## sheets of every screen
	@bash tools/dist.sh
	@node tools/pictures.mjs $(screens) $(if $(AGAINST),--against $(AGAINST))

dist: ## the static folder
	@bash tools/dist.sh --sizes

bench: ## the measurements
	@cargo bench --locked --features cluster --bench '*'
	@bash tools/dist.sh
	@node tools/loading.mjs
	@node tools/bench-page.mjs
	@node tools/bench-smooth.mjs
	@node tools/bench-overlay.mjs
	@node tools/bench-search.mjs
	@node tools/bench-convictions.mjs

clean: ## remove what was built
	@cargo clean
	@rm -rf dist
