// Package training has the words that mark what a demonstration or a training district puts out, so that nobody takes
// it for real. Training uses a district's true names.
package training

const (
	// Notice stands on every page and paper.
	Notice = "演练环境：仅供练习，不具效力"
	// Mark begins every message, and ends the title of every workbook.
	Mark = "（演练）"
)
