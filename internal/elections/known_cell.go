package elections

import "gongzhi/internal/procedure"

// CodeKnown marks a finding that says from which record an empty cell of a form is completed, so that the user need not
// type it. The finding never holds the value.
const CodeKnown = "form.known"

// NoteKnown returns the finding with CodeKnown for the path of a cell.
func NoteKnown(cell, source string) (found procedure.Findings) {
	found.Fine(CodeKnown, cell, "取自%s", source)
	return found
}
