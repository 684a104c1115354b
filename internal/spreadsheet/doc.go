// Package spreadsheet reads and writes spreadsheets. Every import goes through Read, and supplies only a Spec (its
// columns)
// and its own rules.
//
// Read decodes the file, finds the sheets and their headings, matches the columns, sets aside what is not data, and
// checks each cell by the Kind of its column. What the file leaves open is assumed or marked as doubtful, for the
// user to see and change in the Grid. Only what could change who counts or how much becomes an open Question, once
// for all rows alike.
//
//	t, err := table.Read(ctx, fileName, content, spec, answers) // an error refuses the whole file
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
// # Files
//
// Begin with table.go, which has [Read] and [Table], and then read spec.go and row.go, which have the [Spec] that an
// importer supplies and the [Row] that it gets. The groups below roughly follow the order in which Read works.
//   - Decoding the file: file.go recognises the format. workbook.go, worksheet.go, richtext.go, style.go and xml.go
//     read .xlsx, biff.go reads .xls, and text.go reads .csv. html*.go, css.go and xmlspreadsheet.go read what other
//     programs export under the name .xls. See also grid.go, cell.go, value.go and colour.go.
//   - Finding the table: finder.go searches the sheets, and block.go has one table within a sheet. heading.go finds the
//     headings, records.go separates the data from titles, totals and footnotes, signature.go finds who has signed the
//     table, and spare.go judges a sheet without known headings.
//   - Matching the columns: detect.go looks at their values, assign.go asks the user, and missing.go handles a required
//     column that the file lacks. See also form.go, headed.go, rivals.go, others.go, apart.go and topics.go.
//   - Reading and checking rows: rows.go builds them, rowcells.go stores their cells, and check.go cleans and checks
//     those. people.go, money.go and day.go read names, amounts and days.
//   - Columns that the importer does not expect: unused.go decides whether one matters. See also contents.go, shape.go,
//     relevance.go, patterns.go, everyday.go and beside.go.
//   - Rows that may not belong: remark.go, titles.go, mentions.go and numbered.go read remarks, titles and footnotes.
//     community.go and elsewhere.go find the rows of another community.
//   - What the user sees: question.go has [Question], summary.go and subtotals.go have the report, preview.go has the
//     [Grid], and edit.go applies the changes that are made in it.
//   - Writing: export.go has [Workbook], and template.go has [Template] and [Form]. write.go and print.go lay out the
//     sheets, and formula.go keeps a text from being run as a formula.
//
// # Packages below this folder
//
// Package xls reads the binary workbooks of Excel 97 to 2003.
package spreadsheet
