//go:build record

package workflowtest

import "gongzhi/internal/procedure"

// isSameVersion reports whether two filings name the same version of the steps. One that names none has version 1.
func isSameVersion(a, b procedure.StepsVersion) bool { return max(a, 1) == max(b, 1) }
