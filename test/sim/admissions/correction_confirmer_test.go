package admissions

import (
	"strings"
	"testing"

	"gongzhi/test/sim"
)

func TestThoseWhoWereHeardAreToldOfACorrectedFee(t *testing.T) {
	admissionStory(t, func(w *sim.World, c *sim.Case) {
		sim.CorrectAndConfirm(admitUntil(c, "publication"), sim.Object{"fen": 600_000})
		sim.RequireWords(t, strings.Join(sim.CopyReasons(c), "\n"), "0101此前征求意见的工作", w.StreetOf("0101")+"此前征求意见的工作")
	})
}
