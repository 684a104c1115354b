package rest

// WorkbookQuery is part of the input of the routes that export lists with dates. Date cells must be asked for, because
// programs that were written against earlier releases read these cells as text.
type WorkbookQuery struct {
	Dates bool `query:"dates" doc:"whether days and times are date cells instead of text"`
}

// DateColumns returns the headings of the columns to write as dates: heads if the client has asked for dates,
// and otherwise none.
func (q WorkbookQuery) DateColumns(heads ...string) []string {
	if !q.Dates {
		return nil
	}
	return heads
}
