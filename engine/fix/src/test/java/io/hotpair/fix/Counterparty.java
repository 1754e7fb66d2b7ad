package io.hotpair.fix;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import quickfix.Application;
import quickfix.ConfigError;
import quickfix.DefaultMessageFactory;
import quickfix.FieldNotFound;
import quickfix.FileStoreFactory;
import quickfix.Initiator;
import quickfix.Message;
import quickfix.SLF4JLogFactory;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.SessionNotFound;
import quickfix.SessionSettings;
import quickfix.SocketInitiator;
import quickfix.SystemTime;
import quickfix.field.ClOrdID;
import quickfix.field.ExecID;
import quickfix.field.ExecType;
import quickfix.field.GapFillFlag;
import quickfix.field.MsgType;
import quickfix.field.NewPassword;
import quickfix.field.NoLinesOfText;
import quickfix.field.OrdType;
import quickfix.field.OrderQty;
import quickfix.field.Password;
import quickfix.field.PossResend;
import quickfix.field.Price;
import quickfix.field.Side;
import quickfix.field.Symbol;
import quickfix.field.Text;
import quickfix.field.TransactTime;
import quickfix.field.Username;
import quickfix.fix44.NewOrderSingle;
import quickfix.fix44.UserRequest;

/** A counterparty that uses an independent FIX engine, QuickFIX/J, with a file store. */
final class Counterparty implements Application, AutoCloseable {
  static final String STORE_PASSWORD = "open sesame";

  /** A heartbeat interval that is long enough for a connection to survive a machine stall. */
  private static final int LONG_HEARTBEAT_S = 120;

  /** The number of times that each execution was received. */
  final Map<Long, Integer> executions = new ConcurrentHashMap<>();

  /** The ExecTypes of each order, in order of arrival. */
  final Map<String, String> orders = new ConcurrentHashMap<>();

  /** The unexpected events: resets, rejects and logouts. */
  final List<String> surprises = new ArrayList<>();

  /** The reports that were ignored, because they give a status or are repeated with PossResend. */
  final AtomicInteger repeats = new AtomicInteger();

  /** The texts of the News messages, without repeats. */
  final Set<String> news = ConcurrentHashMap.newKeySet();

  final AtomicInteger logons = new AtomicInteger();

  private final String password;
  private final SessionID session;
  private final Initiator initiator;

  Counterparty(String compId, int port, Path store) throws ConfigError {
    this(compId, port, store, LONG_HEARTBEAT_S);
  }

  Counterparty(String compId, int port, Path store, int heartbeatSeconds) throws ConfigError {
    this(compId, port, store, heartbeatSeconds, null, null);
  }

  /** Creates a counterparty with further QuickFIX/J settings, each as KEY=VALUE. */
  static Counterparty with(String compId, int port, Path directory, String... settings)
      throws ConfigError {
    return new Counterparty(
        compId, port, directory.resolve(compId), LONG_HEARTBEAT_S, null, null, settings);
  }

  /** Creates a counterparty that trusts the gateway's certificate and sends a password. */
  static Counterparty encrypted(
      String compId, int port, Path directory, Path certificate, String password)
      throws ConfigError {
    return new Counterparty(
        compId, port, directory.resolve(compId), LONG_HEARTBEAT_S, certificate, password);
  }

  private Counterparty(
      String compId,
      int port,
      Path store,
      int heartbeatSeconds,
      Path certificate,
      String password,
      String... more)
      throws ConfigError {
    this.password = password;
    session = new SessionID("FIX.4.4", compId, "HOTPAIR");
    SessionSettings settings = new SessionSettings();
    settings.setString("ConnectionType", "initiator");
    settings.setString("SocketConnectHost", "127.0.0.1");
    settings.setString("SocketConnectPort", Integer.toString(port));
    settings.setString("ReconnectInterval", "1");
    settings.setString("HeartBtInt", Integer.toString(heartbeatSeconds));
    settings.setString("LogonTimeout", "120");
    settings.setString("NonStopSession", "Y");
    settings.setString("DataDictionary", "FIX44.xml");
    settings.setString("FileStorePath", store.toString());
    settings.setString(session, "BeginString", "FIX.4.4");
    for (String setting : more) {
      String[] parts = setting.split("=", 2);
      settings.setString(parts[0], parts[1]);
    }
    if (certificate != null) {
      settings.setString("SocketUseSSL", "Y");
      settings.setString("SocketTrustStore", certificate.toString());
      settings.setString("SocketTrustStorePassword", STORE_PASSWORD);
    }
    initiator =
        new SocketInitiator(
            this,
            new FileStoreFactory(settings),
            settings,
            new SLF4JLogFactory(settings),
            new DefaultMessageFactory());
    initiator.start();
  }

  Session session() {
    return Session.lookupSession(session);
  }

  boolean isLoggedOn() {
    return session().isLoggedOn();
  }

  /** Sends an order. While there is no connection, the order waits in the store. */
  void order(int id, boolean isBuy) throws SessionNotFound {
    send(limitOrder(id, isBuy, 10.25));
  }

  void send(Message message) throws SessionNotFound {
    Session.sendToTarget(message, session);
  }

  static NewOrderSingle limitOrder(int id, boolean isBuy, double price) {
    NewOrderSingle order =
        new NewOrderSingle(
            new ClOrdID(Integer.toString(id)),
            new Side(isBuy ? Side.BUY : Side.SELL),
            new TransactTime(SystemTime.getLocalDateTime()),
            new OrdType(OrdType.LIMIT));
    order.set(new Symbol("1"));
    order.set(new OrderQty(1));
    order.set(new Price(price));
    return order;
  }

  void changePassword(String from, String to) throws SessionNotFound {
    UserRequest request = new UserRequest();
    request.set(new Password(from));
    request.set(new NewPassword(to));
    Session.sendToTarget(request, session);
  }

  /** Returns the ids of the orders in the store, which must contain every order. */
  List<Integer> storedOrders() throws IOException {
    List<String> messages = new ArrayList<>();
    Session own = Session.lookupSession(session);
    own.getStore().get(1, own.getExpectedSenderNum() - 1, messages);
    return messages.stream()
        .filter(message -> message.contains("\00135=D\001"))
        .map(message -> Integer.valueOf(message.replaceAll(".*\00111=(\\d+)\001.*", "$1")))
        .toList();
  }

  @Override
  public void fromApp(Message message, SessionID from) throws FieldNotFound {
    if (message.getHeader().getString(MsgType.FIELD).equals(MsgType.NEWS)) {
      news.add(message.getGroup(1, NoLinesOfText.FIELD).getString(Text.FIELD));
      return;
    }
    if (!message.getHeader().getString(MsgType.FIELD).equals(MsgType.EXECUTION_REPORT)) {
      surprise(message);
      return;
    }
    boolean isFlaggedRepeat =
        message.getHeader().isSetField(PossResend.FIELD)
            && executions.containsKey(Long.valueOf(message.getString(ExecID.FIELD)));
    if (isFlaggedRepeat || message.getChar(ExecType.FIELD) == ExecType.ORDER_STATUS) {
      repeats.incrementAndGet();
      return;
    }
    executions.merge(Long.valueOf(message.getString(ExecID.FIELD)), 1, Integer::sum);
    orders.merge(
        message.getString(ClOrdID.FIELD), message.getString(ExecType.FIELD), String::concat);
  }

  @Override
  public void fromAdmin(Message message, SessionID from) throws FieldNotFound {
    String type = message.getHeader().getString(MsgType.FIELD);
    boolean isReset =
        type.equals(MsgType.SEQUENCE_RESET)
            && !(message.isSetField(GapFillFlag.FIELD) && message.getBoolean(GapFillFlag.FIELD));
    if (isReset || type.equals(MsgType.REJECT) || type.equals(MsgType.LOGOUT)) {
      surprise(message);
    }
  }

  @Override
  public void toAdmin(Message message, SessionID to) {
    try {
      String type = message.getHeader().getString(MsgType.FIELD);
      if (type.equals(MsgType.REJECT) || type.equals(MsgType.LOGOUT)) {
        surprise(message);
      }
      if (type.equals(MsgType.LOGON) && password != null) {
        message.setField(new Username("alice"));
        message.setField(new Password(password));
      }
    } catch (FieldNotFound e) {
      throw new IllegalStateException(e);
    }
  }

  private void surprise(Message message) {
    synchronized (surprises) {
      surprises.add(message.toString().replace('\1', '|'));
    }
  }

  @Override
  public void toApp(Message message, SessionID to) {}

  @Override
  public void onCreate(SessionID created) {}

  @Override
  public void onLogon(SessionID loggedOn) {
    logons.incrementAndGet();
  }

  @Override
  public void onLogout(SessionID loggedOut) {}

  @Override
  public void close() {
    initiator.stop(true);
  }
}
