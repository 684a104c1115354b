// Package spreadsheet reads and writes spreadsheets. Every import goes through Read, and supplies only a Spec (its
// columns) and its own rules.
//
// Read decodes the file, finds the worksheets and their headings, matches the columns, sets aside what is not data, and
// checks each cell by the Kind of its column. What the file leaves open is assumed or marked as doubtful, for the
// user to see and change in the Grid. Only what could change who counts or how much becomes an open Question, once
// for all rows alike.
//
//	t, err := spreadsheet.Read(ctx, fileName, content, spec, answers) // an error refuses the whole file
//	for _, row := range t.Rows {
//		if row.Text(title) == "" { // the importer's own rules
//			row.Reject(title, "没有填写")
//		}
//	}
//	summary := t.Summary() // questions, rejected rows, notes and the Grid
//
// While a question needs an answer, the result is provisional and must not be stored: show the questions, and read
// again with the answers.
//
// The writer produces reports (Workbook) and tables to fill in (Template, Form).
//
// For example, a clerk uploads a list of owners that has a title above its headings, 同上 ("same as above") in the
// column of buildings, and a total in its last row. Read finds the headings, fills in the buildings and sets the total
// aside, all without asking. If a remark says that an owner has died, it asks what to do with that row, because the
// answer changes who may vote.
//
// Begin with [Read] and [Table], and then read the [Spec] that an importer supplies and the [Row] that it gets. For
// exports, begin with [Workbook] and [Worksheet]. Package xls below this one reads the binary workbooks of Excel 97 to
// 2003.
package spreadsheet
