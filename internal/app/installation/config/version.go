package config

import "cmp"

// version is set by the linker: make package, make install and the image do it.
var version string

// Version names the release that the program was built from; "dev" for a plain build in a checkout.
func Version() string { return cmp.Or(version, "dev") }
