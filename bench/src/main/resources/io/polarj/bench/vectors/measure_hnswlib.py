"""The other side of Hnswlib.java: reads vectors from standard input, and prints one JSON object."""
import json
import os
import sys
import tempfile
import time

import hnswlib
import numpy

job = json.loads(sys.argv[1])
vectors = numpy.frombuffer(sys.stdin.buffer.read(), "<f4").reshape(-1, job["dimensions"])
queries, rows, inserted = numpy.split(vectors, [job["queries"], job["queries"] + job["rows"]])


def seconds(work):
    begin = time.perf_counter()
    work()
    return time.perf_counter() - begin


def search():
    return index.knn_query(queries, k=job["top"], num_threads=1)[0]


def measure(effort):
    index.set_ef(effort)
    answers = search().tolist()
    count, total = 0, 0
    while count == 0 or total < job["seconds"]:
        count, total = count + len(queries), total + seconds(search)
    return {"effort": effort, "answers": answers, "rate": count / total}


index = hnswlib.Index(space="cosine", dim=job["dimensions"])
index.init_index(max_elements=len(vectors), M=16, ef_construction=64)
build = seconds(lambda: index.add_items(rows))
with tempfile.TemporaryDirectory() as directory:
    index.save_index(directory + "/index")
    size = os.path.getsize(directory + "/index")
points = [measure(effort) for effort in job["efforts"]]
inserts = len(inserted) / seconds(lambda: index.add_items(inserted, num_threads=1))
json.dump({"build": build, "size": size, "inserts": inserts, "points": points}, sys.stdout)
