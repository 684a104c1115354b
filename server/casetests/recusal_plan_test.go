package casetests

import (
	"context"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/server/servertest"
)

// planning is an intake whose timetable has one step, in the filer's community.
func planning() hook.Intake {
	return hook.Intake{
		Check: func(context.Context, []byte, procedure.Filer, time.Time) (hook.Check, error) {
			return hook.Check{Plan: []schedule.PlanStep{{Stage: "advice", Who: []string{"槐荫社区"}}}}, nil
		},
	}
}

func TestTheTimetableNamesTheSubstituteOfTheApplicant(t *testing.T) {
	t.Parallel()
	for secretary, want := range map[string]string{"witness": "槐荫社区", "director": "梧桐里街道办事处（社区党组织书记应当回避）"} {
		w := servertest.New(t, func(o *servertest.Config) { o.Intakes["admission"] = planning() })
		w.Kind.Initiator = procedure.CommunityDirector
		w.Kind.Stages = append(w.Kind.Stages, procedure.Stage{
			Name: "advice",
			Seat: procedure.Seat{Role: procedure.PartySecretary, Where: procedure.AtInitiator},
		})
		w.AlsoHolds(secretary, "0101", procedure.PartySecretary)
		check := servertest.Read[hook.Check](t,
			w.As("director").Do(http.MethodPost, "/procedures/admission/check", `{"form":{}}`))
		require.Equal(t, []string{want}, check.Plan[0].Who)
	}
}
