// SPDX-License-Identifier: Apache-2.0
import js from '@eslint/js';
import globals from 'globals';

/** @type {import('eslint').Linter.Config[]} */
export default [
  js.configs.recommended,
  {files: ['**/web/*.js'], languageOptions: {sourceType: 'script', globals: globals.browser}},
  {files: ['**/*.mjs'], languageOptions: {globals: globals.node}},
  // The learner fills in the functions of this skeleton.
  {files: ['**/own-raft/raft.mjs'], rules: {'no-unused-vars': ['error', {args: 'none'}]}},
];
