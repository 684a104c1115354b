package calendar

import (
	"embed"
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"sync"
)

// data holds the published years; data/former has the tables that earlier releases shipped instead.
//
//go:embed data/*.json data/former/*.json
var data embed.FS

func loadEmbeddedTables(pattern string) ([]YearTable, error) {
	names, err := fs.Glob(data, pattern)
	if err != nil {
		return nil, err
	}

	var tables []YearTable
	for _, name := range names {
		raw, err := data.ReadFile(name)
		if err != nil {
			return nil, err
		}
		t, err := ParseYear(raw)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		tables = append(tables, t)
	}

	return tables, nil
}

// official is the embedded calendar, parsed once. It can be shared because a Calendar is immutable.
var official = sync.OnceValues(func() (*Calendar, error) {
	tables, err := loadEmbeddedTables("data/*.json")
	if err != nil {
		return nil, err
	}
	return New(tables...)
})

// Official returns the Calendar of the years published by the State Council that are part of the program: 2025 to 2027.
// It panics when the embedded data are damaged, which the tests of this package exclude.
func Official() *Calendar {
	c, err := official()
	if err != nil {
		panic("calendar: embedded data: " + err.Error())
	}
	return c
}

// Released returns the Calendar with the given version that was Official in this or an earlier release, so that a
// deadline computed then can be checked day by day.
func Released(version string) (c *Calendar, ok bool) {
	names, _, ok := strings.Cut(version, "@")
	if !ok {
		return nil, false
	}

	former, err := loadEmbeddedTables("data/former/*.json")
	if err != nil {
		return nil, false
	}

	var tables []YearTable
	for name := range strings.SplitSeq(names, "+") {
		all := append(Official().Years(), former...)
		i := slices.IndexFunc(all, func(t YearTable) bool { return t.Version == name })
		if i < 0 {
			return nil, false
		}
		tables = append(tables, all[i])
	}

	c, err = New(tables...)
	return c, err == nil && c.Version() == version
}
