package records

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"gongzhi/calendar"
	"gongzhi/internal/app"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/stores"
	"gongzhi/server/admin"
	"gongzhi/server/auth"
	"gongzhi/server/rest"
)

// These commands make units and accounts by the rules of the API: for scripts, and when no administrator can sign in.

// applyChange opens the store, runs f with the operating system's user as the audit log's actor, and prints the
// text that f returns.
func (d *database) applyChange(c *cobra.Command, f func(context.Context, *stores.Store) (string, error)) error {
	var made string
	err := d.withStore(c, func(s *stores.Store) (err error) {
		made, err = f(AsOperator(c.Context()), s)
		return err
	})
	if err != nil {
		return err
	}
	fmt.Fprintln(c.OutOrStdout(), made)
	return nil
}

// fieldHints describes the valid values of each field, by its name in the API.
var fieldHints = map[string]string{
	"id":     "登录名须以小写字母或数字开头，只含小写字母、数字、点、下划线和连字符，2 至 64 个字符",
	"code":   "单位编码仅可包含字母、数字和连字符，最多 32 个字符",
	"name":   "名称不能为空，单位最多 80 个字，姓名最多 50 个字",
	"level":  "级别只能是 city（市）、district（区）、department（区级部门）、street（街道）或 community（社区）",
	"parent": "上级单位的编码最多 32 个字",
}

// validateLikeAPI validates a value against the API's schema, and returns one error with a hint for each invalid field.
func validateLikeAPI(in any) error {
	wrong, err := rest.FieldErrors(in)
	if err != nil || len(wrong) == 0 {
		return err
	}
	var all []string
	for _, field := range slices.Sorted(maps.Keys(wrong)) {
		if text, ok := fieldHints[field]; ok {
			all = append(all, text)
		} else {
			all = append(all, field+"："+wrong[field])
		}
	}
	return errors.New(strings.Join(all, "；"))
}

func userAccountCommand(url string) *cobra.Command {
	user := &cobra.Command{Use: "user", Short: "账号管理（管理员均无法登录时可补建账号）"}
	d := database{known: url}
	var unit, role string

	add := d.addDatabaseFlags(&cobra.Command{
		Use:   "add LOGIN NAME",
		Short: "建立账号和岗位，密码从标准输入读取",
		Args:  cobra.ExactArgs(2),
		RunE: func(c *cobra.Command, args []string) error {
			return d.applyChange(c, func(ctx context.Context, s *stores.Store) (string, error) {
				return addUser(ctx, s, admin.NewUser{ID: args[0], Name: args[1]}, unit, procedure.Role(role),
					c.InOrStdin())
			})
		},
	})

	add.Flags().StringVar(&unit, "unit", "", "单位编码")
	add.Flags().StringVar(&role, "role", string(procedure.Admin), "岗位："+formatRoleList())
	user.AddCommand(add)
	return user
}

func formatRoleList() string {
	all := slicex.Map(procedure.Roles(), func(r procedure.Role) string { return fmt.Sprintf("%s（%s）", r, r.Title()) })
	return strings.Join(all, "、")
}

// addUser creates an account with a post and returns the message to print. It validates role and unit before it
// reads the password.
func addUser(
	ctx context.Context, s *stores.Store, u admin.NewUser, unit string, role procedure.Role, password io.Reader,
) (string, error) {
	if !slices.Contains(procedure.Roles(), role) {
		return "", fmt.Errorf("岗位「%s」不存在，--role 须为 %s", role, formatRoleList())
	}
	if unit == "" {
		return "", errors.New("请用 --unit 指定单位编码")
	}

	at, err := s.Unit(ctx, unit)
	if err != nil {
		return "", err
	}
	if at.Disabled {
		return "", fmt.Errorf("「%s」已停用，无法新增任职", at.Name)
	}

	text, err := io.ReadAll(io.LimitReader(password, 1<<10))
	if err != nil {
		return "", err
	}
	u.Password = strings.TrimRight(string(text), "\r\n")
	if err := auth.CheckPassword(u.ID, u.Password); err != nil {
		return "", err
	}
	if err := validateLikeAPI(u); err != nil {
		return "", err
	}

	hash, err := auth.HashPassword(u.Password)
	if err != nil {
		return "", err
	}
	now, err := app.CaseTime(ctx, s)
	if err != nil {
		return "", err
	}

	post := record.Post{
		ID:       u.ID + "-1",
		User:     u.ID,
		Unit:     at.Code,
		Role:     role,
		RoleName: role.Title(),
		From:     calendar.DateOf(now).String(),
	}
	if err := s.CreateAccount(ctx, record.User{ID: u.ID, Name: u.Name}, hash, post); err != nil {
		return "", err
	}

	return fmt.Sprintf("已建立账号 %s（%s），岗位：%s·%s", u.ID, u.Name, at.Name, role.Title()), nil
}

func unitCommand(url string) *cobra.Command {
	d := database{known: url}
	unit := &cobra.Command{Use: "unit", Short: "单位"}
	unit.AddCommand(d.addDatabaseFlags(&cobra.Command{
		Use:   "add CODE NAME LEVEL [PARENT]",
		Short: "建立单位",
		Args:  cobra.RangeArgs(3, 4),
		RunE: func(c *cobra.Command, args []string) error {
			in := admin.NewUnit{Code: args[0], Name: args[1], Level: procedure.Level(args[2])}
			if len(args) == 4 {
				in.Parent = args[3]
			}
			return d.applyChange(c, func(ctx context.Context, s *stores.Store) (string, error) {
				return addUnit(ctx, s, in)
			})
		},
	}))

	unit.AddCommand(d.reorganiseCommands()...)
	return unit
}

// addUnit validates and creates a unit, and returns the message to print.
func addUnit(ctx context.Context, s *stores.Store, in admin.NewUnit) (string, error) {
	if err := validateLikeAPI(in); err != nil {
		return "", err
	}

	list, err := s.Units(ctx)
	if err != nil {
		return "", err
	}
	units := record.TreeOf(list)
	u, err := admin.Place(in, units)
	if err != nil {
		return "", err
	}
	if err := s.AddUnit(ctx, u); err != nil {
		return "", err
	}
	if above, ok := units[u.Parent]; ok {
		return fmt.Sprintf("已建立单位 %s（%s），上级：%s", u.Code, u.Name, above.Name), nil
	}

	if u.IsStandaloneStreet() {
		return fmt.Sprintf(
			"已建立单位 %s（%s），没有上级。这个街道单独使用，区级岗位也设在街道；以后可以用 unit move 划到区里",
			u.Code, u.Name,
		), nil
	}

	return fmt.Sprintf("已建立单位 %s（%s），没有上级", u.Code, u.Name), nil
}

// AsOperator returns a context whose audit entries name the operating system's user who runs the command.
func AsOperator(ctx context.Context) context.Context {
	return record.WithAuditActor(ctx, record.AuditActor{
		By:   procedure.Actor{Name: operatorName()},
		Area: record.Everywhere,
		At:   time.Now(),
	})
}
