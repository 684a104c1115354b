package election

// ShortVersion is the version of an election that asks for a task only where somebody has something to decide or to enter.
const ShortVersion = 2

// IsShort reports whether the election has the steps of ShortVersion.
func (f Form) IsShort() bool { return f.Version >= ShortVersion }

// IsShort reports whether the election has the steps of ShortVersion.
func (f Facts) IsShort() bool { return f.Version >= ShortVersion }
