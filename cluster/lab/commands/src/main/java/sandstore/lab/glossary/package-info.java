// SPDX-License-Identifier: Apache-2.0
/**
 * The words and signs that {@code help} explains. The terms are in {@code terms.txt}; a page of the
 * manual is made from them. An example comes from the events of the running cluster, and is left
 * out if they have none.
 */
package sandstore.lab.glossary;
