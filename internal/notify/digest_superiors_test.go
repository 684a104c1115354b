package notify

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/domain/awaited"
	"gongzhi/procedure"
)

func TestTheOperatorsAreToldIfTheOnlySuperiorIsARecusedHolder(t *testing.T) {
	t.Parallel()
	clerk, head, operator := Person{User: "clerk"}, Person{User: "head"}, Person{User: "operator"}
	m := DigestInput{
		People: func(to Message) []Person {
			switch {
			case to.To.Role == procedure.StreetHead:
				return []Person{head}
			case to.Task != "": // the head is recused from it
				return []Person{clerk}
			}
			return []Person{clerk, head}
		},
		Operators: func(string) []Officer { return []Officer{{Person: operator}} },
	}
	late := awaited.Item{Task: "N.4", Holder: procedure.Holder{Role: procedure.StreetOffice}, Superior: procedure.Holder{Role: procedure.StreetHead}}
	require.Equal(t, []Person{operator}, m.superiors(late))
}
