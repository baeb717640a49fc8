// SPDX-License-Identifier: Apache-2.0
/**
 * Two programs that store each invoice under the next free number. Only one survives a lost answer.
 */
package example.invoices;
