def on_start():
    pass
