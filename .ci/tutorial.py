"""Follows the developer's path as a reader does, in the current directory, which must be empty.

Files and commands come only from the pages. Hotpair must be installed, which is step 1.
"""

import os
import re
import subprocess
import sys
import time
from contextlib import ExitStack
from pathlib import Path

DOCS = Path(__file__).resolve().parent.parent / "docs"
LISTING = re.compile(r"`(pom\.xml|src/[\w/.-]+)`:\n\n```\w+\n(.*?)```", re.DOTALL)
TIMEOUT_S = 120


def follow(page: str) -> list[str]:
    """Saves a page's files, and returns its commands."""
    text = (DOCS / page).read_text(encoding="utf-8")
    for name, content in LISTING.findall(text):
        is_replaced_later = (page, name) == ("tutorial.md", "pom.xml")
        if not is_replaced_later and content != (DOCS / "tally" / name).read_text(encoding="utf-8"):
            sys.exit(f"{name} differs between docs/{page} and docs/tally.")
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_text(content, encoding="utf-8")
    return re.findall(r"(?m)^ {4,}(\S.*)", re.sub(r"(?s)```.*?```", "", text))


def run(command: str) -> None:
    subprocess.run(["bash", "-c", command], check=True)


def await_line(ending: str, *logs: str) -> str:
    """Waits until the last state or answer in a log has the ending, and returns that log."""
    deadline = time.monotonic() + TIMEOUT_S
    while time.monotonic() < deadline:
        for log in logs:
            lines = re.findall(r"(?m)^(?:\d+ (?:is|answered)|  to kill).*", Path(log).read_text())
            if lines and re.search(ending + "$", lines[-1]):
                print(f"{log}: {lines[-1]}", flush=True)
                return log
        time.sleep(0.05)
    run("tail -n 30 ./*.log")
    sys.exit(f"None of {logs} ended with '{ending}' within {TIMEOUT_S} s.")


def develop(dev: str, client_and_kill: str) -> None:
    log = Path("dev.log")
    with (
        log.open("w") as out,
        subprocess.Popen(["bash", "-c", f"exec {dev}"], stdout=out, stderr=out) as cluster,
    ):
        try:
            await_line(r"kill -9 \d+", log.name)
            pid = log.read_text().split()[-1]
            run(f"({client_and_kill.replace('PID', pid)}) >first-client.log 2>&1")
            await_line("100 answered, the tally is 100", "first-client.log")
            await_line(rf"kill -9 (?!{pid}$)\d+", log.name)
        finally:
            cluster.terminate()
    run("grep failover dev.log && grep '^stopped' dev.log")


def fail_over(export: str, watchdog: str, node_0: str, node_1: str, client: str) -> None:
    with ExitStack() as terminals:

        def start(log: str, command: str) -> subprocess.Popen[bytes]:
            out = terminals.enter_context(Path(log).open("w"))
            shell = ["bash", "-c", f"{export}\nexec {command}"]
            process = terminals.enter_context(subprocess.Popen(shell, stdout=out, stderr=out))
            terminals.callback(process.terminate)
            return process

        start("watchdog.log", watchdog)
        commands = {"node-0.log": node_0, "node-1.log": node_1}
        nodes = {log: start(log, command) for log, command in commands.items()}
        await_line("is HOT", *nodes)
        start("client.log", client)
        await_line(r"the tally is \d+", "client.log")
        standby = await_line("is HOT", *nodes)
        (primary,) = nodes.keys() - {standby}
        nodes[primary].kill()
        await_line("is PRIMARY", standby)
        await_line("100 answered, the tally is 100", "client.log")
        start("restarted.log", commands[primary])
        await_line("is HOT", "restarted.log")


def main() -> None:
    if any(Path().iterdir()):
        sys.exit("Run this script in an empty directory.")
    os.environ["HOTPAIR"] = str(DOCS.parent)
    _clone, _install, _export, build, options, dev, client = follow("tutorial.md")
    run(build)
    run(options)
    develop(dev, client)
    build, *cluster = follow("develop/embed.md")
    run(build)
    fail_over(*cluster)
    follow("develop/traders.md")
    test, compile_, check, *_others = follow("develop/test-your-engine.md")
    run(test)
    run("grep 'Tests run: 1, Failures: 0, Errors: 0, Skipped: 0' target/surefire-reports/*.txt")
    run(compile_)
    run(f"set -o pipefail; {check} 2>&1 | tee check.log")
    run("grep -q 'no differences found' check.log && ! grep WARNING check.log")


if __name__ == "__main__":
    main()
