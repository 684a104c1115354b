//go:build record

package caserun_test

import "testing"

func TestRecord(t *testing.T) { family.Record(t) }
