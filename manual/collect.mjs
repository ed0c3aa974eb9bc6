// Copies the manual's pages and VitePress's settings to target/. A link that leaves the manual becomes plain text.
import { cpSync, existsSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';

const ROOT = resolve('..');
const DOCS = join(ROOT, 'docs');
const SOURCE = resolve('target/source');
const GENERATED = resolve('target/reference');
const ROOT_PAGES = ['ARCHITECTURE.md', 'CHANGELOG.md', 'CONTRIBUTING.md', 'SECURITY.md'];
const LINK = /(!?)\[([^\]]*)\]\((?![a-z]+:|#)([^)#\s]+)(#[^)\s]*)?\)/g;

if (!existsSync(GENERATED)) {
  console.error('The reference has not been generated. Run ./calx build.');
  process.exit(1);
}

const filesIn = (folder) =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));

/** Each generated file by its place in docs/, where it replaces the short page that a Git host shows. */
const generated = new Map(filesIn(GENERATED).map((file) => [join(DOCS, 'reference', relative(GENERATED, file)), file]));

/** Where each file of the manual goes. */
const targets = new Map([
  ...ROOT_PAGES.map((name) => [join(ROOT, name), join(SOURCE, name.toLowerCase())]),
  ...[...filesIn(DOCS), ...generated.keys()].map((file) => [file, join(SOURCE, relative(DOCS, file).replace(/README\.md$/, 'index.md'))]),
]);

function convert(file) {
  return readFileSync(generated.get(file) ?? file, 'utf8')
    .replace(/^<!--.*-->\n/gm, '')
    .replace(LINK, (link, image, text, path, anchor = '') => {
      const linked = resolve(dirname(file), path);
      if (!targets.has(linked) && !existsSync(linked)) {
        console.error(`${relative(ROOT, file)}: broken link ${link}`);
        process.exitCode = 1;
      }
      const target = targets.get(linked) ?? targets.get(join(linked, 'README.md'));
      return target ? `${image}[${text}](./${relative(dirname(targets.get(file)), target)}${anchor})` : text;
    });
}

rmSync(SOURCE, { recursive: true, force: true });
cpSync('vitepress', 'target/.vitepress', { recursive: true });
for (const [file, target] of targets) {
  mkdirSync(dirname(target), { recursive: true });
  if (file.endsWith('.md')) {
    writeFileSync(target, convert(file));
  } else {
    cpSync(file, target);
  }
}
cpSync('node_modules/@mermaid-js/tiny/dist/mermaid.tiny.js', join(SOURCE, 'public/mermaid.js'));
cpSync('node_modules/@mermaid-js/tiny/LICENSE', join(SOURCE, 'public/licenses/mermaid.txt'));
cpSync('node_modules/vitepress/LICENSE', join(SOURCE, 'public/licenses/vitepress.txt'));
cpSync('node_modules/vue/LICENSE', join(SOURCE, 'public/licenses/vue.txt'));
cpSync('node_modules/minisearch/LICENSE.txt', join(SOURCE, 'public/licenses/minisearch.txt'));
