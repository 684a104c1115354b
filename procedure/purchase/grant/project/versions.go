package project

import (
	"gongzhi/procedure"
	"gongzhi/procedure/purchase/grant"
)

// Has reports whether the case's version differs from today's steps by d.
func (f Form) Has(d procedure.Difference) bool { return grant.Versions.Of(f.Version).Has(d) }

// Has reports whether the case's version differs from today's steps by d.
func (f Facts) Has(d procedure.Difference) bool { return grant.Versions.Of(f.Version).Has(d) }
