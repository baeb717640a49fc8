/**
 * Certificates for nodes that other machines can reach: a private authority signs one for each node
 * and one for the lab.
 *
 * <p>On loopback the home's token is enough: a user who can read it can also read the data. On a
 * network, an attacker could read the token or impersonate a node. So all connections there use TLS
 * 1.3, and both ends present a certificate for their name ({@code Tls}). The token is still
 * required.
 *
 * <p>Keys use the curve P-256. A key file is restricted to its owner before the key is written, and
 * a process refuses a key that others can read. The authority's key is needed only for signing:
 * store it elsewhere when all certificates exist.
 *
 * <p><b>Left out.</b> Revocation: if a key is stolen, create a new authority, which takes a second.
 * Authorization: every certificate of the authority may make every call.
 */
@NullMarked
package sandstore.lab.certificates;

import org.jspecify.annotations.NullMarked;
