// Package records holds the commands that work directly on the database: migrate, rebuild, verify, and the creation of
// the first accounts. Every program of the platform that can reach the database has them.
package records

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"gongzhi/internal/app"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/installation/datadir"
	"gongzhi/internal/app/installation/keyring"
	"gongzhi/internal/app/maintenance/integrity"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/stores"
)

// Commands returns the maintenance commands (migrate, verify, user …). url is the default database; "" means the
// folder of --data.
func Commands(url string) []*cobra.Command {
	return []*cobra.Command{
		migrateCommand(url),
		rebuildCommand(url),
		verifyCommand(url),
		userAccountCommand(url),
		unitCommand(url),
		staffCommand(url),
		listCommand(url),
		redactArchiveCommand(),
		encryptionKeyCommand(url),
		codecCommand(url),
		lastNumbersCommand(url),
	}
}

// database is where a command that works on the record finds it: a data folder, or an address.
type database struct {
	data, url string        // the values of the flags --data and --database
	known     string        // the address in the environment: it may hold a password and is never printed
	verifies  bool          // the command only checks the record, which an auditor does without the key
	cfg       config.Config // set by withStore
}

func (d *database) addDatabaseFlags(c *cobra.Command) *cobra.Command {
	c.Flags().StringVar(&d.data, "data", "./data", "数据目录")
	c.Flags().StringVar(&d.url, "database", "", "数据库地址（代替 --data）：postgres://… 或 sqlite:/…")
	return c
}

// address returns the URL of the database: from the flag, the environment or the data folder. It refuses a folder that
// is missing or, unless the command only verifies, has been moved to a cluster.
func (d *database) address() (string, error) {
	if url := cmp.Or(d.url, d.known); url != "" {
		return url, nil
	}

	dir, err := filepath.Abs(d.data)
	if err != nil {
		return "", err
	}
	if _, err := os.Stat(dir); err != nil {
		return "", fmt.Errorf("数据目录 %s 无法打开（如为新目录，请先用 gongzhi up 启动一次）：%w", dir, err)
	}

	// what is written here would never reach the cluster
	if err := datadir.CheckNotMoved(dir); err != nil && !d.verifies {
		return "", err
	}
	return "sqlite:" + filepath.Join(dir, datadir.RecordFile), nil
}

// createFolder creates a missing data folder and says so, unless the database has an address. A cluster's program needs
// --data for that: without it, the setting of its database has been forgotten.
func (d *database) createFolder(c *cobra.Command) error {
	forgotten := c.Root().Name() != "gongzhi" && !c.Flags().Changed("data")
	if _, err := os.Stat(d.data); d.url+d.known != "" || forgotten || !errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err := os.MkdirAll(d.data, 0o700); err != nil {
		return fmt.Errorf("数据目录 %s 无法创建：%w", d.data, err)
	}
	fmt.Fprintf(c.OutOrStdout(), "已新建数据目录 %s\n", d.data)
	return nil
}

// connect opens the database without checking its keys.
func (d *database) connect(c *cobra.Command) (*stores.Store, error) {
	url, err := d.address()
	if err != nil {
		return nil, err
	}
	return stores.Open(c.Context(), store.Options{URL: url, Catalog: catalog.All()})
}

func migrateCommand(url string) *cobra.Command {
	d := database{known: url}
	return d.addDatabaseFlags(&cobra.Command{
		Use:   "migrate",
		Short: "将数据库结构升级至本程序的版本",
		Args:  cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			if err := d.createFolder(c); err != nil {
				return err
			}
			url, err := d.address()
			if err != nil {
				return err
			}
			if err := store.Migrate(c.Context(), url); err != nil {
				return err
			}
			fmt.Fprintln(c.OutOrStdout(), "数据库的结构与本程序相符，可以启动")
			return nil
		},
	})
}

func rebuildCommand(url string) *cobra.Command {
	d := database{known: url}
	return d.addDatabaseFlags(&cobra.Command{
		Use:   "rebuild",
		Short: "从记录重建全部页面数据",
		Args:  cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			return d.withStore(c, func(s *stores.Store) error {
				r, err := s.Rebuild(c.Context())
				fmt.Fprintf(c.OutOrStdout(), "重建 %d 件办件、%d 条记录，用时 %s\n",
					r.Cases, r.Events, r.Took.Round(time.Millisecond))
				return err
			})
		},
	})
}

func verifyCommand(url string) *cobra.Command {
	d := database{known: url, verifies: true}
	verify := &cobra.Command{Use: "verify", Short: "独立核验记录"}
	verify.AddCommand(d.addDatabaseFlags(&cobra.Command{
		Use:   "case NUMBER",
		Short: "核验指定办件的记录链",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			return d.withUnlockedStore(c, func(s *stores.Store) error {
				v, err := s.VerifyCase(c.Context(), args[0])
				if err != nil {
					return err
				}
				return printVerification(c.OutOrStdout(), "办件 "+v.Case, v)
			})
		},
	}))

	verify.AddCommand(d.addDatabaseFlags(&cobra.Command{
		Use:   "deeds",
		Short: "核验操作日志的记录链",
		Args:  cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			return d.withStore(c, func(s *stores.Store) error {
				v, err := s.VerifyAuditLog(c.Context())
				if err != nil {
					return err
				}
				return printVerification(c.OutOrStdout(), "操作日志", v)
			})
		},
	}))

	verify.AddCommand(d.addDatabaseFlags(&cobra.Command{
		Use:   "all",
		Short: "核验全部办件的记录链和附件，以及操作日志；列出结果不合规定的办件",
		Args:  cobra.NoArgs,
		RunE:  func(c *cobra.Command, _ []string) error { return d.verifyAll(c) },
	}))

	verify.AddCommand(voteCommand(), checkpointCommand(), verifyReceiptCommand(), verifyArchiveCommand())
	return verify
}

// verifyAll verifies the audit log and every case's hash chain and attachments, and then lists the cases whose
// results break the rules.
func (d *database) verifyAll(c *cobra.Command) error {
	return d.withUnlockedStore(c, func(s *stores.Store) error {
		if d.url+d.known == "" {
			dir, err := filepath.Abs(d.data)
			if err != nil {
				return err
			}
			d.cfg.BlobURL = datadir.FilesURL(dir)
		}
		if err := integrity.VerifyAll(c.Context(), c.OutOrStdout(), s, d.cfg.BlobURL, d.cfg); err != nil {
			return err
		}
		return app.VerifyResults(c.Context(), c.OutOrStdout(), s, d.cfg)
	})
}

// withUnlockedStore is like withStore, but first lets the store decrypt its data if the installation's
// keys are available.
func (d *database) withUnlockedStore(c *cobra.Command, use func(*stores.Store) error) error {
	return d.withStore(c, func(s *stores.Store) error {
		if _, err := keyring.Unlock(c.Context(), s, d.cfg.Keys()); err != nil {
			return err
		}
		return use(s)
	})
}

// printVerification prints the result v of verifying a hash chain, and returns an error if it is broken. Its argument
// "of" is the heading.
func printVerification(out io.Writer, of string, v record.Verification) error {
	fmt.Fprintf(out, "%s：%d 条记录，链尾 %s\n", of, v.Events, v.Head)
	for _, b := range v.Broken {
		fmt.Fprintf(out, "  第 %d 条：%s\n", b.Seq, b.Why)
	}
	if !v.IsIntact() {
		return fmt.Errorf("记录被改动过：%d 处", len(v.Broken))
	}
	fmt.Fprintln(out, "记录完整，没有改动")
	return nil
}
