import {readdirSync, readFileSync} from 'node:fs';
import {join} from 'node:path';
import js from '@eslint/js';
import {Linter} from 'eslint';
import {defineConfig, globalIgnores} from 'eslint/config';
import globals from 'globals';

// HtmlPage concatenates the scripts of a page into one strict function, but ESLint checks one file
// at a time. This configuration gives each script the top-level names of the others on its page.

const FOLDER = 'src/main/resources/dev/ordeal/results/report/internal/page';
const LANGUAGE = {sourceType: 'script', parserOptions: {ecmaFeatures: {impliedStrict: true}}};

/** Returns the top-level names that a script declares, and the names that it needs from elsewhere. */
function scan(name) {
  const linter = new Linter();
  linter.verify(readFileSync(join(import.meta.dirname, FOLDER, name), 'utf8'), {languageOptions: LANGUAGE});
  // A script with a syntax error has no scope. ESLint reports the error when it lints that script.
  const scope = linter.getSourceCode()?.scopeManager.globalScope;
  return {
    name,
    declares: scope?.variables.filter((variable) => variable.defs.length).map((variable) => variable.name) ?? [],
    needs: scope?.through.map((reference) => reference.identifier.name) ?? [],
  };
}

const scripts = readdirSync(join(import.meta.dirname, FOLDER)).filter((name) => name.endsWith('.js')).map(scan);
const pages = [
  scripts.filter(({name}) => name !== 'store.js'),
  scripts.filter(({name}) => name === 'elements.js' || name === 'store.js'),
];

/** Marks the given top-level names as used, so that no-unused-vars reports only the others. */
const exported = {
  meta: {schema: [{type: 'array', items: {type: 'string'}}]},
  create: ({options: [names], sourceCode}) => ({
    Program: () => names.forEach((name) => sourceCode.markVariableAsUsed(name)),
  }),
};

/** Returns the configuration of one script. */
function configure(script) {
  const own = pages.filter((page) => page.includes(script));
  const others = own.flat().filter((other) => other !== script);
  // A script on both pages can rely on neither page's names.
  const visible = own.length === 1 ? others.flatMap((other) => other.declares) : [];
  const needed = new Set(others.flatMap((other) => other.needs));
  return {
    files: [`${FOLDER}/${script.name}`],
    plugins: {page: {rules: {exported}}},
    languageOptions: {
      ...LANGUAGE,
      globals: {...globals.browser, uPlot: 'readonly', ...Object.fromEntries(visible.map((name) => [name, 'readonly']))},
    },
    rules: {'page/exported': ['error', script.declares.filter((name) => needed.has(name))]},
  };
}

export default defineConfig(globalIgnores(['target']), js.configs.recommended, scripts.map(configure));
