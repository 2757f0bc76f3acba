"""A Celery worker that sends itself the task of application.py. Its broker is a directory."""

import importlib
from pathlib import Path

import application

celery = importlib.import_module("celery")
signals = importlib.import_module("celery.signals")

Path("queue").mkdir(exist_ok=True)
app = celery.Celery(broker="filesystem://")
app.conf.broker_transport_options = {"data_folder_in": "queue", "data_folder_out": "queue"}
hold = app.task(application.hold, name="hold")

signals.worker_ready.connect(lambda **_: hold.delay(), weak=False)
