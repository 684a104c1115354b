package verify_test

import (
	"bytes"
	"fmt"
	"os"

	"gongzhi/verify"
)

// The file is the public export of a poll in the demo district, from GET /public/polls/{number}/export.
func ExampleVerify() {
	export, err := os.Open("testdata/demo-export.ndjson")
	if err != nil {
		panic(err)
	}
	defer export.Close()

	report, err := verify.Verify(export)
	if err != nil {
		panic(err) // the file could not be read; a wrong export is described in the report
	}
	fmt.Println(report.Number, "verified:", report.OK())
	fmt.Println(report.Outcome, "with", report.Totals.Yes.Heads, "of", report.Voters, "owners")
	// Output:
	// XW-BJ-2026-001 verified: true
	// passed with 45 of 87 owners
}

// An export in which one ballot was altered does not verify.
func ExampleVerify_altered() {
	export, err := os.ReadFile("testdata/demo-export.ndjson")
	if err != nil {
		panic(err)
	}
	altered := bytes.Replace(export, []byte(`"choice":"no"`), []byte(`"choice":"yes"`), 1)

	report, err := verify.Verify(bytes.NewReader(altered))
	if err != nil {
		panic(err)
	}
	fmt.Println("verified:", report.OK())
	// Output: verified: false
}
