package labrpc

// Network has the methods that the course's tester calls. Nothing calls them here: some solutions use names of the
// tester's files, which are compiled along then.
type Network struct{}

func MakeNetwork() *Network { return &Network{} }

func (rn *Network) Cleanup()                                            {}
func (rn *Network) Reliable(yes bool)                                   {}
func (rn *Network) LongReordering(yes bool)                             {}
func (rn *Network) LongDelays(yes bool)                                 {}
func (rn *Network) MakeEnd(endname interface{}) *ClientEnd              { return nil }
func (rn *Network) DeleteEnd(endname interface{})                       {}
func (rn *Network) AddServer(servername interface{}, rs *Server)        {}
func (rn *Network) DeleteServer(servername interface{})                 {}
func (rn *Network) Connect(endname interface{}, servername interface{}) {}
func (rn *Network) Enable(endname interface{}, enabled bool)            {}
func (rn *Network) GetCount(servername interface{}) int                 { return 0 }
func (rn *Network) GetTotalCount() int                                  { return 0 }
func (rn *Network) GetTotalBytes() int64                                { return 0 }

func (rs *Server) GetCount() int { return 0 }
