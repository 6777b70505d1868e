def on_start():
    log(str(max([{1}, {2}])))
