// Joins the package main of a standalone program, which has a function main of its own.
package main

import _ "MODULE/labsnode"
