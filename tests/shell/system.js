// A simulated system for the functions of build.sh. Its PATH has the basic commands, and stand-ins for those that need
// the network or root. Nothing outside of its folder changes.
import { execFile, execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

const BASIC =
  'bash cat chmod cp dirname env grep head ln mkdir mktemp mv nice readlink rm sed sh tail tar unzip wc xz'.split(' ');
const REAL = execFileSync('bash', ['-c', 'type -P "$@"', '', ...BASIC], { encoding: 'utf8' }).split('\n');

/** Each package is a folder with its commands. Like the real one, it installs all or nothing, and only for root. */
const APT_GET = `
[ "$(id -u)" = 0 ] || exit 100
[ "$1" = satisfy ] || exit 0
for word in "\${@:2}"; do
  [[ $word = -* || $word = *::* ]] && continue
  IFS=, read -ra needs <<<"$word"
  for need in "\${needs[@]}"; do
    found=
    for name in \${need%%(*}; do [ -z "$found" ] && [ -d "$HOME/packages/$name" ] && found=$name; done
    [ -n "$found" ] || { echo "E: Unable to satisfy $need"; exit 100; }
    chosen+=("$found")
  done
done
for name in "\${chosen[@]}"; do echo "$name" >>"$HOME/installed"; cp -r "$HOME/packages/$name/." "$HOME/bin"; done`;

const STAND_INS = {
  'apt-get': APT_GET,
  'apt-cache': '[ -d "$HOME/packages/$2" ] && echo "  Candidate: ${VERSION:-153}.1" || echo "  Candidate: (none)"',
  curl: 'echo "${@: -1}" >>"$HOME/downloaded"; url=${@: -1}; cp "$HOME/web/${url##*/}" "${@: -2:1}"',
  id: 'echo "${USER_ID:-1000}"',
  sudo: 'USER_ID=0 exec "$@"',
  uname: 'echo x86_64',
  sleep: '',
};

export class System {
  home = mkdtempSync(join(tmpdir(), 'system-'));

  /** @param packages the commands in each package that apt-get has, with their scripts */
  constructor(test, packages = {}) {
    test.after(() => rmSync(this.home, { recursive: true }));
    this.write('bin', STAND_INS);
    BASIC.forEach((name, at) => symlinkSync(REAL[at], join(this.home, 'bin', name)));
    for (const [name, commands] of Object.entries(packages)) this.write(`packages/${name}`, commands);
  }

  /** Writes these scripts into a folder. */
  write(folder, scripts) {
    mkdirSync(join(this.home, folder), { recursive: true });
    for (const [name, script] of Object.entries(scripts)) {
      writeFileSync(join(this.home, folder, name), `#!/usr/bin/env bash\n${script}\n`, { mode: 0o755 });
    }
  }

  /** The lines of `installed` or `downloaded`. */
  list(name) {
    const path = join(this.home, name);
    return existsSync(path) ? [...new Set(readFileSync(path, 'utf8').trim().split('\n'))].sort() : [];
  }

  /** Runs commands that can call the functions of build.sh. */
  run(commands, variables = {}) {
    const env = { HOME: this.home, PATH: join(this.home, 'bin'), ...variables };
    const script = `. "$0" help >/dev/null; ${commands}`;
    return new Promise((done) => {
      execFile(REAL[0], ['--norc', '-c', script, resolve('build.sh')], { env }, (error, stdout, stderr) =>
        done({ status: error?.code ?? 0, stdout: stdout.replaceAll(this.home, '~'), stderr }),
      );
    });
  }
}
